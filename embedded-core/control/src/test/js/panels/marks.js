// What the timeline draws for lost writes, short faults and sentinels, and how its legend explains the marks.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { MAX_EVENTS_PER_KIND } from '../../../main/resources/io/clusterjar/control/console/panels/timeline-records.js';
import { waitFor } from '../support/harness.js';
import { button, stateShown } from '../support/page.js';

/** @param {import('../support/harness.js').Harness} harness */
export function markTests(harness) {
  const api = (method, path, body) => harness.tool.api(method, path, body);
  const panel = () => harness.page.locator('#timeline-panel');
  const timeline = () => panel().frameLocator('iframe').locator('body[data-ready]');

  /** Advances the frozen clock, and waits until the timeline has caught up. */
  async function advance(duration, query = '') {
    const { timeMs } = await api('POST', `/v1/clock/advance${query}`, { duration });
    await stateShown(harness.page);
    await waitFor(`the timeline to reach ${timeMs} ms`,
      async () => await timeline().evaluate(() => Math.floor(window.timeline.model.end / 1e6)) === timeMs);
  }

  async function resetAndFreeze() {
    await harness.reset();
    await api('PUT', '/v1/clock', { frozen: true });
  }

  /** Reads the enlarged timeline. */
  async function enlarged(read) {
    await button(panel(), 'Enlarge').press('Enter');
    try {
      return await read();
    } finally {
      await button(panel(), 'Shrink').press('Enter');
    }
  }

  test('shouldDrawAndCountEveryLostWriteWhenThereAreMoreThanTheLimit', async () => {
    const batch = MAX_EVENTS_PER_KIND / 4;
    await resetAndFreeze();
    await api('PUT', '/v1/clients/cart', { placeWith: 'node-2' });
    await api('POST', '/v1/faults', { kind: 'isolate', a: ['node-2'] });
    for (let i = 0; i < 5; i++) {
      await api('POST', '/v1/clients/cart/writes', { count: batch });
      await api('POST', '/v1/clock/advance', { duration: '1s' });
    }
    await api('POST', '/v1/await', { condition: 'master', node: 'node-5', fastForward: true, timeout: '5m' });
    await advance('1s');
    await button(harness.page, '2,500 lost writes').waitFor();

    const drawn = await timeline().evaluate(body => {
      const operations = window.timeline.hits().filter(hit => hit.ev?.[0].kind === 'operation');
      return { lost: body.dataset.drawnLosses, succeeded: operations.filter(hit => !hit.ev[0].lost).length };
    });
    assert.deepEqual(drawn, { lost: '2500', succeeded: 0 });
    await enlarged(async () => {
      assert.equal(await timeline().locator('#lostCount').textContent(), '2500');
      await timeline().locator('#events li[data-count]', { hasText: 'lost' }).first().waitFor();
      assert.doesNotMatch(await timeline().locator('#events').textContent(), /succeeded/);
    });
  });

  test('shouldListEveryFaultWhenItIsHealedInTheSameInstant', async () => {
    await resetAndFreeze();
    const texts = ['isolate node-2', 'latency node-1 latency=5ms', 'request all error=LOADING', 'pause node-4'];
    for (const text of texts) {
      const { fault } = await api('POST', '/v1/faults', { text });
      await api('DELETE', `/v1/faults/${fault.id}`);
    }
    await api('PUT', '/v1/clock', { speed: 2 });
    await advance('1s');

    const listed = await enlarged(() => timeline().locator('#faults li b').allTextContents());

    assert.deepEqual(listed.map(text => text.split(/ +/)[1]),
      ['freeze', 'isolate', 'latency', 'request', 'pause', 'speed']);
  });

  test('shouldExplainEveryMarkWhenTheLegendIsOpen', async () => {
    await button(panel(), 'Legend').press('Enter');
    const explained = await timeline().locator('#legend [data-mark]')
      .evaluateAll(marks => marks.map(mark => mark.dataset.mark));
    await timeline().locator('#legend button').press('Enter');
    await button(panel(), 'Shrink').press('Enter');

    assert.deepEqual(explained.sort(), (await timeline().evaluate('Object.keys(BADGE)')).sort());
    assert.equal(await panel().locator('.timeline-key [data-color=good]', { hasText: '●' }).count(), 1);
  });

  test('shouldMarkTheFailoverAndKeepTheLanesWhenSentinelsAreReset', async () => {
    const demo = '?deployment=demo';
    const sentinelHits = () => timeline().evaluate(() => window.timeline.hits()
      .flatMap(hit => hit.bar ? [`${hit.lane.name} ${hit.bar.life}`] : hit.ev?.map(event => event.event) ?? []));
    await api('PUT', '/v1/demo', { name: 'sentinel-failover' });
    await harness.page.locator('#stage [data-endpoint="sentinel-1"]').waitFor();
    await api('POST', `/v1/faults${demo}`, { kind: 'crash', node: 'node-1' });
    await advance('60s', demo);

    const types = (await sentinelHits()).map(text => text?.split(' ')[0]);
    assert.deepEqual(['+sdown', '+odown', '+vote-for-leader', '+elected-leader'].filter(type => !types.includes(type)),
      []);

    await api('POST', `/v1/reset${demo}`);
    await api('PUT', `/v1/clock${demo}`, { frozen: true });
    await advance('1s', demo);

    assert.deepEqual((await sentinelHits()).filter(text => text?.startsWith('sentinel-')),
      ['sentinel-1 up', 'sentinel-2 up', 'sentinel-3 up']);
    await api('DELETE', '/v1/demo');
  });
}
