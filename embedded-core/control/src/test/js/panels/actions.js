import assert from 'node:assert/strict';
import { test } from 'node:test';
import { waitFor } from '../support/harness.js';
import { runJUnitTest } from '../support/junit.js';
import { button, downloadFrom } from '../support/page.js';

const MARKUP = '<img src=x onerror="alert(1)"></code>';

/** @param {import('../support/harness.js').Harness} harness */
export function actionsTests(harness) {
  const panel = () => harness.page.locator('#actions-panel');
  const rowOf = action => panel().locator(`li[data-action="${action.id}"]`);

  test('shouldShowAndCopyBothLinesAsTextWhenAnActionContainsMarkup', async () => {
    const { page, tool } = harness;
    const { master } = await tool.api('GET', `/v1/keys/owner?key=${encodeURIComponent(MARKUP)}`);
    await tool.api('POST', '/v1/await', { condition: 'cluster-ok' });
    const { action } = await tool.api('POST', `/v1/nodes/${master}/commands`, { args: ['SET', MARKUP, 'x'] });
    await rowOf(action).waitFor();

    assert.equal(await panel().locator('li').first().getAttribute('data-action'), String(action.id));
    assert.deepEqual(await rowOf(action).locator('code').allTextContents(), [action.java, action.cli]);
    assert.ok(action.cli.includes(MARKUP));
    assert.equal(await panel().locator('img').count(), 0);
    for (const [language, line] of [['Java', action.java], ['CLI', action.cli]]) {
      await rowOf(action).getByRole('button', { name: `Copy ${language}` }).press('Enter');
      await waitFor(`the ${language} line`,
        async () => await page.evaluate(() => navigator.clipboard.readText()) === line);
    }
  });

  test('shouldEmptyTheLogButKeepTheDataWhenCleared', async () => {
    const { tool } = harness;
    await button(panel(), 'Clear').press('Enter');

    await panel().getByText('Each action appears here').waitFor();
    assert.deepEqual((await tool.api('GET', '/v1/actions')).actions, []);
    const { master } = await tool.api('GET', `/v1/keys/owner?key=${encodeURIComponent(MARKUP)}`);
    assert.equal(await tool.redis(master, ['GET', MARKUP]), 'x');
  });

  test('shouldCompileAndPassWhenTheRecordedTestIsDownloaded', async () => {
    const { page, tool } = harness;
    await harness.reset();
    await tool.api('POST', '/v1/clients/shop/writes', { count: 3, key: 'user' });
    await page.locator('#stage [data-endpoint="node-2"]').press('Enter');
    await button(page.locator('#popover'), 'Crash').press('Enter');
    await page.locator('#stage [data-endpoint="node-2"][data-state=down]').waitFor();
    await page.keyboard.press('Escape');
    const { action } = await tool.api('POST', '/v1/await', { condition: 'master', node: 'node-5', fastForward: true });
    await rowOf(action).waitFor();

    const file = await downloadFrom(button(panel(), 'Download test'));

    assert.equal(file.name, 'RecordedTest.java');
    assert.match(file.text, /\.crash\(\)/);
    await runJUnitTest(file);
  });
}
