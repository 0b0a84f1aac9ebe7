// What the page shows and keeps when the user leaves the usual path.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { actionsEnded, button, stateShown } from '../support/page.js';

/** @param {import('../support/harness.js').Harness} harness */
export function detourTests(harness) {
  const api = (method, path, body) => harness.tool.api(method, path, body);
  const faults = async () => (await api('GET', '/v1/faults')).faults.map(fault => fault.description);
  const rows = () => harness.page.locator('#faults-panel li > span').allTextContents();

  /** Double-clicks a button, and lets the page show the result of the first click before the second. */
  async function doubleClick(target, firstShown) {
    const { mouse } = harness.page;
    await target.hover();
    for (const clickCount of [1, 2]) {
      await mouse.down({ clickCount });
      await mouse.up({ clickCount });
      await firstShown();
    }
    await actionsEnded(harness.page);
  }

  test('shouldHealOneFaultWhenHealIsDoubleClicked', async () => {
    await api('POST', '/v1/reset');
    for (const node of ['node-4', 'node-5']) await api('POST', '/v1/faults', { kind: 'pause', node });
    await stateShown(harness.page);
    const heal = button(harness.page, 'Heal pause node-4');

    await doubleClick(heal, () => heal.waitFor({ state: 'detached' }));

    assert.deepEqual(await faults(), ['pause node-5']);
    await button(harness.page, 'Heal pause node-5').click();
    await actionsEnded(harness.page);
    assert.deepEqual(await faults(), []);
  });

  test('shouldStepTwiceWhenStepIsDoubleClicked', async () => {
    const before = await api('PUT', '/v1/clock', { frozen: true });

    await doubleClick(button(harness.page, 'Step'), () => actionsEnded(harness.page));

    assert.equal((await api('GET', '/v1/clock')).timeMs - before.timeMs, 2000);
  });

  test('shouldListAndUndoFreezeAndSpeedWhenTheyAreInjected', async () => {
    const { page } = harness;
    await api('POST', '/v1/reset');
    for (const text of ['freeze', 'speed factor=2']) await api('POST', '/v1/faults', { text });
    await stateShown(page);
    assert.deepEqual(await rows(), ['freeze', 'speed factor=2']);

    await button(page, 'Undo speed factor=2').click();
    await actionsEnded(page);
    assert.deepEqual(await rows(), ['freeze']);
    await button(page, 'Undo freeze').click();

    await page.getByText('No active faults.').waitFor();
    const { frozen, speed } = await api('GET', '/v1/clock');
    assert.deepEqual({ frozen, speed }, { frozen: false, speed: 1 });
  });

  test('shouldEraseNothingWhenResetIsNotConfirmed', async () => {
    const { page } = harness;
    await api('POST', '/v1/faults', { kind: 'pause', node: 'node-4' });
    const before = await api('GET', '/v1/actions');

    await button(page.locator('#header'), 'Reset').dblclick();
    await actionsEnded(page);
    assert.deepEqual(await api('GET', '/v1/actions'), before);
    await button(page.locator('#popover'), 'Cancel').click();

    await page.locator('#popover').waitFor({ state: 'detached' });
    assert.deepEqual(await faults(), ['pause node-4']);
  });

  test('shouldConnectWhenThePrintedLinkIsPastedAsTheToken', async () => {
    const { url, consoleUrl } = harness.tool;
    for (const pasted of [consoleUrl, `  Console  ${consoleUrl} `]) {
      const page = await harness.open({ url });
      await page.getByLabel('Token').fill(pasted);

      await button(page, 'Connect').click();

      await page.locator('.node').or(page.getByText('The token was rejected')).first().waitFor();
      assert.equal(await page.locator('#connection').isVisible(), false);
    }
  });
}
