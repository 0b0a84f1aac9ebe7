import assert from 'node:assert/strict';
import { test } from 'node:test';
import { actionsEnded, button, demoShown, exitDemo, startDemo } from '../support/page.js';

/** Runs in the page. Holds timers of more than 2 s, which are autoplay's pauses, until `endPauses()` is called. */
function holdPauses() {
  const { setTimeout, clearTimeout } = window;
  const held = new Map();
  window.setTimeout = (callback, delayMs) => {
    if (!(delayMs > 2000)) return setTimeout(callback, delayMs);
    const id = setTimeout(() => {});
    held.set(id, callback);
    return id;
  };
  window.clearTimeout = id => held.delete(id) || clearTimeout(id);
  window.endPauses = () => {
    const callbacks = [...held.values()];
    held.clear();
    for (const callback of callbacks) callback();
  };
}

/** @param {import('../support/harness.js').Harness} harness */
export function demoTests(harness) {
  const panel = () => harness.page.locator('#demo-panel');

  test('shouldFollowTheDemoWhenAnotherClientStartsIt', async () => {
    const { page, tool } = harness;
    await tool.api('PUT', '/v1/demo', { name: 'sentinel-failover' });
    await tool.api('POST', '/v1/demo/next');

    await demoShown(page, 'sentinel-failover', 1);
    await page.locator('#stage [data-endpoint="sentinel-1"]').waitFor();
    await page.frameLocator('#timeline-panel iframe').locator('.lane[data-lane="client-a"]').waitFor();
    await page.locator('#actions-panel li', { hasText: 'client-a' }).first().waitFor();
  });

  test('shouldJoinTheDemoAndPlayItToTheVerdictWhenAPageIsOpened', async () => {
    const page = await harness.open({ colorScheme: 'dark' });
    await demoShown(page, 'sentinel-failover', 1);
    await page.locator('#stage [data-endpoint="sentinel-1"]').waitFor();
    await page.evaluate(holdPauses);
    const autoplay = button(page.locator('#demo-panel'), 'Autoplay');

    await autoplay.press('Enter');
    await demoShown(page, 'sentinel-failover', 2);
    await autoplay.press('Enter');
    await page.evaluate(() => window.endPauses());
    await demoShown(page, 'sentinel-failover', 2);
    const { completed, steps } = await harness.tool.api('GET', '/v1/demo');
    assert.equal(completed, 2);

    await autoplay.press('Enter');
    for (let step = 3; step <= steps.length; step++) {
      await demoShown(page, 'sentinel-failover', step);
      await page.evaluate(() => window.endPauses());
    }
    assert.match(await page.locator('.demo-verdict').innerText(), /^Verdict: /);
  });

  test('shouldStartFromTheFirstStepWhenRunAgain', async () => {
    await button(panel(), 'Run again').press('Enter');

    await demoShown(harness.page, 'sentinel-failover', 0);
    assert.equal(await harness.tool.redis('node-1', ['DBSIZE'], { demo: true }), 0);
  });

  test('shouldReturnToTheOwnDeploymentWhenTheDemoIsExited', async () => {
    const { page, tool } = harness;
    await exitDemo(page);

    assert.equal((await tool.api('GET', '/v1/demos')).running, null);
    await page.locator('#stage [data-endpoint="node-6"]').waitFor();
    await page.frameLocator('#timeline-panel iframe').locator('.lane[data-lane="node-6"]').waitFor();
    assert.equal(await page.locator(':focus').getAttribute('aria-label'), 'Demo');
  });

  test('shouldReportNoLossAndMarkTheStepsWhenThePartitionIsHealedEarly', async t => {
    const { page, tool } = harness;
    const next = async step => {
      await button(panel(), 'Next step').click();
      await demoShown(page, 'split-brain', step);
    };
    await startDemo(page, 'split-brain');
    t.after(() => exitDemo(page));
    for (const step of [1, 2, 3]) await next(step);

    await page.locator('#faults').getByRole('button', { name: /^Heal / }).click();
    await page.locator('#faults li').waitFor({ state: 'detached' });
    await actionsEnded(page);
    for (const step of [4, 5]) await next(step);

    assert.match(await page.locator('.demo-verdict').innerText(),
      /No acknowledged write was lost, out of 30\. node-2 is a master and has 30 keys\./);
    for (const node of ['node-2', 'node-5']) assert.equal(await tool.redis(node, ['DBSIZE'], { demo: true }), 30);
    const rows = page.locator('.demo-steps li');
    const looks = await rows.evaluateAll(all => all.map(row => ({
      struck: getComputedStyle(row.querySelector('span')).textDecorationLine === 'line-through',
      badge: getComputedStyle(row, '::before').borderColor,
    })));
    assert.deepEqual(looks.map(look => look.struck), [false, false, false, ...Array(7).fill(true)]);
    assert.equal(new Set(looks.slice(2, 6).map(look => look.badge)).size, 4);
    assert.match(await rows.nth(3).innerText(), /Not as scripted: /);
    assert.match(await rows.nth(4).innerText(), /Failed: /);
    assert.equal(await page.locator('.demo-steps [aria-current]').count(), 0);
  });
}
