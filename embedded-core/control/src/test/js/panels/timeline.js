import assert from 'node:assert/strict';
import { test } from 'node:test';
import { waitFor } from '../support/harness.js';
import { button, downloadFrom } from '../support/page.js';

/** @param {import('../support/harness.js').Harness} harness */
export function timelineTests(harness) {
  const panel = () => harness.page.locator('#timeline-panel');
  const frame = () => panel().frameLocator('iframe');
  /** Returns the visible range, the end of the recording and the counts of drawn elements. Times are in ms. */
  const drawn = () => frame().locator('body[data-ready]').evaluate(body => ({
    from: Math.round(window.timeline.view()[0] / 1e6),
    to: Math.round(window.timeline.view()[1] / 1e6),
    end: Math.round(window.timeline.model.end / 1e6),
    faults: Number(body.dataset.drawnFaults),
    operations: Number(body.dataset.drawnOperations),
  }));

  /** Advances the frozen clock, and returns what the timeline draws once it has caught up. */
  async function advance(duration) {
    await harness.tool.api('POST', '/v1/clock/advance', { duration });
    const { timeMs } = await harness.tool.api('GET', '/v1/clock');
    await waitFor(`the timeline to reach ${timeMs} ms`, async () => (await drawn()).end >= timeMs);
    return drawn();
  }

  test('shouldDrawFaultsAndWritesWhenTheTimelineGrows', async () => {
    const { tool } = harness;
    await tool.api('PUT', '/v1/clock', { frozen: true });
    await tool.api('POST', '/v1/clients/shop/writes', { count: 3 });
    await tool.api('POST', '/v1/faults', { kind: 'isolate', a: ['node-2'] });

    const view = await advance('2s');

    assert.deepEqual([view.from, view.to], [0, view.end]);
    await waitFor('the freeze, the isolation and a write',
      async () => (await drawn()).faults === 2 && (await drawn()).operations > 0);
    assert.deepEqual(await frame().locator('.lane b').allTextContents(),
      ['node-1', 'node-4', 'node-2', 'node-5', 'node-3', 'node-6', 'shop']);
  });

  test('shouldKeepTheZoomUntilFitWhenTheTimelineGrows', async () => {
    const plot = frame().locator('#plot');
    for (const key of ['+', '+']) await plot.press(key);
    const zoomed = await drawn();
    assert.ok(zoomed.from > 0 && zoomed.to < zoomed.end, JSON.stringify(zoomed));

    const kept = await advance('500ms');
    assert.deepEqual([kept.from, kept.to], [zoomed.from, zoomed.to]);

    await waitFor('the view to reach the end', async () => {
      await plot.press('ArrowRight');
      const { to, end } = await drawn();
      return to === end;
    });
    const following = await advance('500ms');
    assert.ok(following.from > zoomed.from);
    assert.equal(following.to, following.end);

    await button(panel(), 'Fit').press('Enter');
    const fitted = await drawn();
    assert.deepEqual([fitted.from, fitted.to], [0, fitted.end]);
  });

  test('shouldShowTheFullPageWhenEnlarged', async () => {
    const { page } = harness;
    await button(panel(), 'Enlarge').press('Enter');
    await frame().locator('#faults li', { hasText: 'isolate node-2' }).waitFor();
    assert.equal(await page.locator('#stage').isVisible(), false);

    await frame().locator('#plot').press('Escape');

    await page.locator('#stage').waitFor();
    assert.equal(await frame().locator('#side').isVisible(), false);
    assert.equal(await page.locator(':focus').textContent(), 'Enlarge');
  });

  test('shouldExplainTheMarksWhenLegendIsPressed', async () => {
    await button(panel(), 'Legend').press('Enter');
    await frame().locator('#legend').getByText('elected master').waitFor();

    await frame().locator('#legend button').press('Enter');
    await button(panel(), 'Shrink').press('Enter');
  });

  test('shouldFollowTheConsoleWhenTheThemeChanges', async () => {
    for (const theme of ['dark', 'light']) {
      await button(harness.page.locator('#header'), 'Theme').press('Enter');
      assert.equal(await frame().locator('html').getAttribute('data-theme'), theme);
    }
  });

  test('shouldSaveTheWholePageWhenTheTimelineIsDownloaded', async () => {
    const file = await downloadFrom(button(panel(), 'Download'));

    assert.equal(file.name, 'timeline.html');
    assert.match(file.text, /^<!DOCTYPE html>.*"kind":"fault-begun".*class Picture/s);
    assert.ok(!file.text.includes(harness.tool.token));
  });

  test('shouldStartAnEmptyTimelineWhenTheDeploymentIsReset', async () => {
    await harness.reset();

    await waitFor('the fault to disappear', async () => (await drawn()).faults === 0);
    assert.equal(await frame().locator('.lane[data-type=node]').count(), 6);
  });
}
