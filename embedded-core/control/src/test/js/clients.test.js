// Checks what the page reports about writers, the prompt and a refused failover.
import assert from 'node:assert/strict';
import { beforeEach, test } from 'node:test';
import { useConsole } from './support/harness.js';
import { button, stateShown } from './support/page.js';

const harness = useConsole(['--masters', '3', '--replicas', '1', '--seed', '1']);

const api = (method, path, body) => harness.tool.api(method, path, body);
const card = name => harness.page.locator(`#stage [data-endpoint="${name}"]`);
const row = name => harness.page.locator('#clients tbody tr', { hasText: name });

async function runAtPrompt(node, line) {
  await harness.page.keyboard.press('Escape');
  await card(node).click();
  await harness.page.getByLabel(`Command at ${node}`).fill(line);
  await harness.page.keyboard.press('Enter');
  await harness.page.locator('.prompt .reply:not(.muted)').waitFor();
  assert.equal(await harness.page.locator('.prompt .reply').textContent(), 'OK');
}

beforeEach(async () => {
  await harness.reset();
  await api('PUT', '/v1/clock', { frozen: true });
});

test('shouldCountWritesWithoutAReplyWhenTheNodeOfAWriterCrashes', async () => {
  await api('PUT', '/v1/clients/shop', { placeWith: 'node-1' });
  await api('PUT', '/v1/clients/shop/writer', {});
  await api('POST', '/v1/clock/advance', { duration: '1s' });
  await api('POST', '/v1/faults', { kind: 'crash', node: 'node-1' });
  await api('POST', '/v1/clock/advance', { duration: '2s' });
  await stateShown(harness.page);

  assert.deepEqual(await row('shop').locator('td').allTextContents(), ['10', '0', '20', '0', 'Stop']);
  assert.equal(await harness.page.locator('#clients thead th').nth(3).textContent(), 'No reply');
});

test('shouldCountThePromptUnderOneNameWhenANetworkFaultStarts', async () => {
  await runAtPrompt('node-1', 'SET b 1');
  await api('POST', '/v1/faults', { kind: 'isolate', a: ['node-6'] });
  await runAtPrompt('node-3', 'SET a 2');
  await stateShown(harness.page);

  assert.equal(await row('control-api').locator('.acknowledged').textContent(), '2');
  assert.equal(await row('clients').count(), 0);
  assert.equal(await card('clients').count(), 0);
});

test('shouldKeepTheCountsUnderTheirNameWhenAWriterIsDeleted', async () => {
  await api('POST', '/v1/clients/gone/writes', { count: 3, key: 'a' });
  await api('POST', '/v1/faults', { kind: 'crash', node: 'node-1' });
  await api('POST', '/v1/clients/unheard/writes', { count: 2, key: 'b' });
  await api('DELETE', '/v1/clients/gone');
  await api('DELETE', '/v1/clients/unheard');
  await stateShown(harness.page);

  assert.equal(await card('clients').count(), 0);
  assert.equal(await row('gone').locator('.acknowledged').textContent(), '3');
  assert.equal(await row('gone').locator('small').textContent(), 'deleted');
  assert.equal(await row('unheard').locator('.unknown').textContent(), '2');
});

test('shouldSuggestACommandThatWorksWhenFailOverTimesOut', async () => {
  const { page } = harness;
  await api('POST', '/v1/faults', { kind: 'isolate', a: ['node-4'] });
  await card('node-4').click();
  await button(page, 'Fail over').click();

  const notice = await page.locator('.notice span').textContent();
  assert.doesNotMatch(notice, /mode|`/);
  await page.locator('#actions-panel', { hasText: 'Advance the clock by 15s' }).waitFor();
  await button(page, 'Dismiss').click();
  await runAtPrompt('node-4', /CLUSTER FAILOVER \w+/.exec(notice)?.[0] ?? assert.fail(notice));
  await stateShown(page);
  assert.equal(await card('node-4').getAttribute('data-role'), 'master');
});

test('shouldWriteToTheNewShardWhenARunningWriterIsMoved', async () => {
  await api('PUT', '/v1/clients/shop', { placeWith: 'node-1' });
  await api('PUT', '/v1/clients/shop/writer', {});
  await api('POST', '/v1/clock/advance', { duration: '1s' });

  await api('PUT', '/v1/clients/shop', { placeWith: 'node-2' });
  await api('POST', '/v1/clock/advance', { duration: '2s' });

  const keys = node => harness.tool.redis(node, ['DBSIZE']);
  assert.deepEqual([await keys('node-1'), await keys('node-2')], [10, 20]);
});
