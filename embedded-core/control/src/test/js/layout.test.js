// Checks the page at the widths of a phone, half a laptop screen and a laptop, with 30 nodes and, in a demo, with 6.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { useConsole, waitFor } from './support/harness.js';
import { WINDOWS, assertNothingClipped } from './support/layout.js';
import { button, demoShown, exitDemo, startDemo } from './support/page.js';

const harness = useConsole(['--masters', '15', '--replicas', '1', '--seed', '1']);
const CUT_OFF = ['node-2', 'node-11', 'node-12'];

const api = (method, path, body) => harness.tool.api(method, path, body);
const fastForward = condition => api('POST', '/v1/await', { ...condition, fastForward: true, timeout: '5m' });
const card = name => harness.page.locator(`#stage [data-endpoint="${name}"]`);
const timeline = () => harness.page.frameLocator('#timeline-panel iframe').locator('body[data-ready]');

/** Runs a check at each width, once the stage has adapted to it. */
async function atEachWidth(check) {
  const { page } = harness;
  for (const size of WINDOWS) {
    await page.setViewportSize(size);
    await page.waitForFunction(() => {
      const canvas = document.querySelector('#stage canvas');
      return canvas.width === canvas.clientWidth && canvas.height === canvas.clientHeight;
    });
    await check(page, size);
  }
}

/** Returns the boxes of the elements that match a selector, with the name of each node. */
function boxesOf(selector) {
  return harness.page.locator(selector).evaluateAll(elements => elements.map(element =>
    ({ name: element.dataset.endpoint, ...element.getBoundingClientRect().toJSON() })));
}

test('shouldFillTheStageAndClipNothingWhenThirtyNodesAreHealthy', async () => {
  await api('PUT', '/v1/clock', { frozen: true });
  await harness.page.emulateMedia({ reducedMotion: 'reduce' });
  await card('node-30').waitFor();

  await atEachWidth(async (page, size) => {
    await assertNothingClipped(page);
    const [stage] = await boxesOf('#stage');
    const covered = (await boxesOf('.shard')).reduce((sum, box) => sum + box.width * box.height, 0);
    assert.ok(stage.width > size.width * 0.7, `stage.width=${stage.width}`);
    assert.ok(covered > 0.65 * stage.width * stage.height, `The shards cover ${covered} px² at ${size.width} px`);
  });
});

test('shouldDrawThePartitionAndNameTheFaultsWhenThirtyNodesSplit', async () => {
  await api('PUT', '/v1/clients/shop', { placeWith: 'node-2' });
  await api('POST', '/v1/faults', { kind: 'isolate', a: CUT_OFF });
  await api('POST', '/v1/clients/shop/writes', { count: 20 });
  await fastForward({ condition: 'master', node: 'node-17' });
  await api('POST', '/v1/faults', { kind: 'crash', node: 'node-20' });
  await api('POST', '/v1/faults', { kind: 'full-disk', node: 'node-6' });
  await api('POST', '/v1/faults', { kind: 'latency', a: ['node-7'], latency: '10ms' });
  await api('POST', '/v1/clock/advance', { duration: '5s' });

  await atEachWidth(async page => {
    await card('node-20').getByText('crash').waitFor();
    await card('node-6').getByText('full-disk').waitFor();
    await card('node-7').getByText('latency').waitFor();
    await page.locator('#slot-summary', { hasText: /node-2 and node-17 claim \d+–\d+/ }).waitFor();
    await assertNothingClipped(page);
    const islands = await boxesOf('.island');
    const enclosed = (await boxesOf('.node')).filter(node => islands.some(island => island.left < node.left
      && node.right < island.right && island.top < node.top && node.bottom < island.bottom));
    assert.deepEqual(enclosed.map(node => node.name), CUT_OFF);
  });
});

test('shouldLabelTheCrashAndKeepLabelsClearWhenTheTimelineIsDrawn', async () => {
  const labels = () => timeline().evaluate(() => window.timeline.hits().flatMap(hit => hit.label ?? []).join('\n'));
  await waitFor('the crash and the disk fault', async () => /crash.* node-20[^]*disk.* node-6/.test(await labels()));

  await button(harness.page.locator('#timeline-panel'), 'Enlarge').click();
  await timeline().locator('#faults li', { hasText: /crash.* node-20/ }).waitFor();
  const marks = () => timeline().evaluate(() => {
    const hits = window.timeline.hits();
    const overlap = (a, b) => a.x < b.x + b.w && b.x < a.x + a.w && a.y < b.y + b.h && b.y < a.y + a.h;
    const crosses = hits.filter(hit => hit.ev?.[0].kind === 'drop');
    const bars = hits.filter(hit => hit.bar);
    return { crosses: crosses.length, covering: crosses.filter(cross => bars.some(bar => overlap(cross, bar))).length };
  });
  const { crosses, covering } = await marks();
  assert.ok(crosses > 0);
  assert.equal(covering, 0);
  await button(harness.page.locator('#timeline-panel'), 'Shrink').click();
});

test('shouldDrawOneMarkWhenManyWritesAreLostTogether', async () => {
  await api('DELETE', '/v1/faults');
  await fastForward({ condition: 'converged' });

  const writesPerMark = () => timeline().evaluate(() => window.timeline.hits()
    .filter(hit => !hit.low && hit.ev?.[0].kind === 'lost-write').map(hit => hit.ev.length));
  await waitFor('the lost writes', async () => (await writesPerMark()).length > 0);
  assert.deepEqual(await writesPerMark(), [20]);
});

test('shouldFitMenusAndDialogsWhenTheWindowIsNarrow', async () => {
  await atEachWidth(async page => {
    const buttons = ['Partition…', 'Inject…', 'Plan…', '20 lost writes'].map(name => button(page, name));
    for (const trigger of [card('node-30'), card('shop'), ...buttons]) {
      await trigger.click();
      await page.getByRole('dialog').waitFor();
      await assertNothingClipped(page);
      await button(page.getByRole('dialog'), 'Close').click();
    }
  });
});

test('shouldWrapCodeOnlyBetweenNamesWhenAnActionIsLong', async () => {
  await atEachWidth(async page => {
    const code = page.locator('.actions li', { hasText: 'full-disk' }).locator('code');
    await code.first().scrollIntoViewIfNeeded();
    const brokenNames = await code.evaluateAll(elements => elements.flatMap(element => {
      const texts = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
      const broken = [];
      while (texts.nextNode()) {
        for (const { 0: name, index } of texts.currentNode.data.matchAll(/[\w-]+/g)) {
          const range = new Range();
          range.setStart(texts.currentNode, index);
          range.setEnd(texts.currentNode, index + name.length);
          if (range.getClientRects().length !== 1) broken.push(name);
        }
      }
      return element.scrollWidth > element.clientWidth ? [element.textContent] : broken;
    }));
    assert.deepEqual(brokenNames, []);
  });
});

test('shouldClipNothingWhenADemoRunsOnSixNodes', async () => {
  await startDemo(harness.page, 'split-brain');
  for (const step of [1, 2, 3]) {
    await button(harness.page, 'Next step').click();
    await demoShown(harness.page, 'split-brain', step);
  }

  await atEachWidth(async page => {
    await assertNothingClipped(page);
    assert.equal(await page.locator('#stage[data-arrangement=rows] .node').count(), 6);
  });
  await exitDemo(harness.page);
});
