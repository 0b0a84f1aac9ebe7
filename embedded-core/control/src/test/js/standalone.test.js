// Checks that the page agrees with a deployment of one master and one replica: counts, sides, filters and words.
import assert from 'node:assert/strict';
import { beforeEach, test } from 'node:test';
import { useConsole, waitFor } from './support/harness.js';
import { actionsEnded, button, stateShown } from './support/page.js';
import { Tool } from './support/tool.js';

const harness = useConsole(['--standalone', '--replicas', '1', '--password', 'secret', '--seed', '1']);

const api = (method, path, body) => harness.tool.api(method, path, body);
const card = name => harness.page.locator(`#stage [data-endpoint="${name}"]`);
const panel = (page = harness.page) => page.locator('#timeline-panel');
const frame = (page = harness.page) => panel(page).frameLocator('iframe');

async function addWriter(name, node) {
  await api('PUT', `/v1/clients/${name}`, { placeWith: node });
  await api('PUT', `/v1/clients/${name}/writer`, {});
}

async function runAtPrompt(page, line) {
  await page.locator('#stage [data-endpoint="node-1"]').click();
  await page.getByLabel('Command at node-1').fill(line);
  await page.keyboard.press('Enter');
  await page.locator('.prompt .reply:not(.muted)').waitFor();
  await page.keyboard.press('Escape');
}

beforeEach(async () => {
  for (const { name } of (await api('GET', '/v1/clients')).clients) {
    await api('DELETE', '/v1/faults');
    await api('DELETE', `/v1/clients/${name}`);
  }
  await harness.reset();
  await api('PUT', '/v1/clock', { frozen: true });
});

test('shouldListEveryWriteWhenTheTimelineIsEnlargedOnASmallScreen', async () => {
  const page = await harness.open({ viewport: { width: 1280, height: 800 } });
  await addWriter('shop', 'node-1');
  await api('POST', '/v1/clock/advance', { duration: '3500ms' });
  await api('POST', '/v1/clients/shop/writes', { count: 7 });
  await stateShown(page);

  await button(panel(page), 'Enlarge').click();

  assert.equal(await page.locator('#clients .acknowledged').textContent(), '42');
  await frame(page).locator('[data-filter=client] i', { hasText: /^4\d$/ }).waitFor();
  await frame(page).locator('#events li', { hasText: '35 operations: 35 succeeded' }).waitFor();
  assert.doesNotMatch(await frame(page).locator('#events').textContent(), /slots|epoch/i);
});

test('shouldDrawTheIsolatedNodeAsCutOffWhenItHasAWriter', async () => {
  await addWriter('shop', 'node-1');
  await api('POST', '/v1/faults', { kind: 'isolate', a: ['node-1'] });
  await stateShown(harness.page);

  const cutOff = harness.page.locator('#stage [data-cut-off]');
  assert.deepEqual(await cutOff.evaluateAll(all => all.map(each => each.dataset.endpoint)), ['node-1', 'shop']);
});

test('shouldNameBothMastersWithoutSlotsWhenTheReplicaIsPromoted', async () => {
  await api('POST', '/v1/nodes/node-2/commands', { args: ['REPLICAOF', 'NO', 'ONE'] });
  await stateShown(harness.page);

  assert.equal(await harness.page.locator('#slot-summary').textContent(), 'node-1 and node-2 are masters');
});

test('shouldShowAFilterThatCanBeClearedWhenALaneIsClicked', async () => {
  const clear = frame().locator('#clear');
  await frame().locator('.lane[data-lane=node-2]').click();
  assert.match(await clear.textContent(), /node-2/);

  await clear.click();
  await clear.waitFor({ state: 'hidden' });
  await frame().locator('.lane[data-lane=node-2]').click();
  await clear.waitFor();
  await harness.reset();

  await clear.waitFor({ state: 'hidden' });
});

test('shouldKeepAWriterBesideItsNodeWhenTheDeploymentIsReset', async () => {
  await addWriter('shop', 'node-1');

  await harness.reset();

  assert.equal((await api('GET', '/v1/clients')).clients[0].placedWith, 'node-1');
});

test('shouldFreezeOnceWhenTheSecondClickMeetsTheNewLabel', async () => {
  const { page } = harness;
  await api('PUT', '/v1/clock', { frozen: false });
  await button(page, 'Freeze').click();
  await button(page, 'Unfreeze').waitFor();
  await actionsEnded(page);

  await page.mouse.down({ clickCount: 2 });
  await page.mouse.up({ clickCount: 2 });
  await actionsEnded(page);

  assert.equal((await api('GET', '/v1/clock')).frozen, true);
});

test('shouldLeaveNoClientWhenAFurtherWriterIsRefused', async () => {
  for (let i = 1; i <= 8; i++) await addWriter(`writer-${i}`, 'node-1');
  await stateShown(harness.page);
  await card('node-2').click();

  await button(harness.page, 'Add writer').click();
  await button(harness.page, 'Dismiss').click();
  await actionsEnded(harness.page);

  assert.equal((await api('GET', '/v1/clients')).clients.length, 8);
});

test('shouldShowEveryNameWhenThereAreTwelveClients', async () => {
  for (let i = 1; i <= 12; i++) {
    await api('PUT', `/v1/clients/writer-${i}`, { placeWith: 'node-1' });
    await api('POST', `/v1/clients/writer-${i}/writes`, { count: 1000 });
  }
  await stateShown(harness.page);

  const names = harness.page.locator('#stage .client b');
  assert.deepEqual(await names.evaluateAll(all => all.map(name => name.scrollWidth <= name.clientWidth)),
    Array(12).fill(true));
});

test('shouldShowThePromptInOneLaneWhenItLogsIn', async () => {
  await runAtPrompt(harness.page, 'SET a 1');

  await frame().locator('.lane[data-lane=control-api]').waitFor();
  assert.deepEqual(await frame().locator('.lane b').allTextContents(), ['node-1', 'node-2', 'control-api']);
});

test('shouldForgetTheActionsAndRepliesWhenAnotherServerHasThePort', async () => {
  const first = await Tool.start(['--standalone']);
  let second;
  try {
    const page = await harness.open({ url: first.consoleUrl });
    await runAtPrompt(page, 'SET old 1');
    await page.locator('#actions-panel li', { hasText: 'SET old' }).waitFor();
    await first.stop();
    second = await Tool.start(['--standalone', '--api-port', new URL(first.url).port]);
    await second.api('POST', '/v1/nodes/node-1/commands', { args: ['SET', 'new', '1'] });

    await page.getByLabel('Token').fill(second.consoleUrl);
    await page.keyboard.press('Enter');

    await waitFor('the new action', async () => /SET new/.test(await page.locator('#actions-panel ol').textContent()));
    assert.equal(await page.locator('#actions-panel li').count(), 1);
    await page.locator('#stage [data-endpoint="node-1"]').click();
    assert.equal(await page.locator('.prompt .reply').count(), 0);
    await page.close();
  } finally {
    await first.stop();
    await second?.stop();
  }
});
