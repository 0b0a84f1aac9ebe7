// Drives every control of the stage, its menus, the header, the faults and the clients, and checks the real cluster.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Redis } from 'ioredis';
import { useConsole, waitFor } from './support/harness.js';
import { actionsEnded } from './support/page.js';

const harness = useConsole(['--masters', '3', '--replicas', '1']);
const MARKUP = '<img src=x onerror=alert(1)>';

const api = (method, path, body) => harness.tool.api(method, path, body);
const redis = (node, ...command) => harness.tool.redis(node, command);
const faults = async () => (await api('GET', '/v1/faults')).faults;
const client = async name => (await api('GET', '/v1/clients')).clients.find(candidate => candidate.name === name);
const fastForward = condition => api('POST', '/v1/await', { ...condition, fastForward: true, timeout: '5m' });
const roleOf = async node => (await redis(node, 'ROLE'))[0];

const card = (name, attributes = '') => harness.page.locator(`#stage [data-endpoint="${name}"]${attributes}`);
const button = (name, scope = harness.page) => scope.getByRole('button', { name, exact: true });
const menu = () => harness.page.locator('#popover');
const focusedName = () => harness.page.evaluate(() =>
  document.activeElement.dataset.endpoint ?? document.activeElement.ariaLabel ?? document.activeElement.textContent);
const nextPoll = () => harness.page.waitForResponse(response => response.url().endsWith('/v1/state'));

/** Performs a gesture, and waits until the request that it causes has succeeded and its result is shown. */
async function expectRequest(gesture) {
  await actionsEnded(harness.page);
  const [response] = await Promise.all(
    [harness.page.waitForResponse(candidate => candidate.request().method() !== 'GET'), gesture()]);
  assert.ok(response.ok(), await response.text());
  await actionsEnded(harness.page);
}

const click = (name, scope) => expectRequest(() => button(name, scope).click());
const press = key => expectRequest(() => harness.page.keyboard.press(key));

async function openMenu(name) {
  await harness.page.keyboard.press('Escape');
  await card(name).click();
}

async function tabTo(name) {
  for (let i = 0; i < 30 && await focusedName() !== name; i++) await harness.page.keyboard.press('Tab');
  assert.equal(await focusedName(), name);
}

async function centerOf(name) {
  const { x, y, width, height } = await card(name).boundingBox();
  return { x: x + width / 2, y: y + height / 2 };
}

/** Drags a line that separates node-1, in the top left corner, from the other nodes. The button stays down. */
async function dragAroundNode1() {
  const [corner, right, below] = await Promise.all(['node-1', 'node-2', 'node-4'].map(centerOf));
  await harness.page.mouse.move(corner.x, (corner.y + below.y) / 2);
  await harness.page.mouse.down();
  await harness.page.mouse.move((corner.x + right.x) / 2, corner.y, { steps: 2 });
}

async function healAll() {
  await harness.page.keyboard.press('Escape');
  await click('Heal all');
  assert.deepEqual(await faults(), []);
  await fastForward({ condition: 'converged' });
}

async function runCommand(line) {
  await menu().getByRole('textbox').fill(line);
  await press('Enter');
  return menu().locator('.reply').last().and(harness.page.locator(':not(.muted)')).textContent();
}

test('shouldShowTheClusterWithoutScrollingWhenOpened', async () => {
  const { page } = harness;
  await page.locator('#health', { hasText: 'healthy' }).waitFor();
  assert.equal(new URL(page.url()).hash, '');
  for (const node of ['node-1', 'node-4']) {
    assert.equal(await card(node).getAttribute('data-role'), await roleOf(node) === 'master' ? 'master' : 'replica');
  }
  const ranges = await redis('node-1', 'CLUSTER', 'SLOTS');
  assert.equal(await page.locator('#slots [data-claim=single]').count(), ranges.length);
  for (const viewport of [{ width: 1440, height: 900 }, { width: 1366, height: 768 }]) {
    await page.setViewportSize(viewport);
    await waitFor('all panels and nodes to be inside the window', () => page.evaluate(() =>
      [...document.querySelectorAll('.panel, .node, #header > *')].map(element => element.getBoundingClientRect())
        .every(({ right, bottom }) => right <= innerWidth && bottom <= innerHeight)));
  }
});

test('shouldRememberTheHintAndThemeWhenReloaded', async () => {
  const { page } = harness;
  await button('Got it').click();
  await button('Theme').click();
  await page.reload();
  await card('node-1').waitFor();
  assert.equal(await page.locator('html').getAttribute('data-theme'), 'dark');
  assert.equal(await page.locator('#hint').isVisible(), false);
  await button('Help').click();
  assert.equal(await page.locator('#hint').isVisible(), true);
});

test('shouldAnimateMessagesUnlessMotionIsReduced', async () => {
  const { page } = harness;
  const changesBetweenFrames = () => page.evaluate(async () => {
    const picture = () => new Promise(resolve =>
      requestAnimationFrame(() => resolve(document.querySelector('#traffic').toDataURL())));
    const pictures = [await picture(), await picture(), await picture(), await picture()];
    return new Set(pictures).size === pictures.length;
  });
  await waitFor('messages to move', changesBetweenFrames);
  // The other tests keep this setting, which saves the time that software rendering takes.
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await nextPoll();
  // A poll redraws the canvas once, so the next one is held back during the check.
  const held = await new Promise(resolve => void page.route('**/v1/state', resolve, { times: 1 }));
  assert.equal(await changesBetweenFrames(), false);
  await held.continue();
});

test('shouldRunCommandsAndKeepMarkupAsTextWhenTypedAtANode', async () => {
  const { page } = harness;
  const key = `<b>${MARKUP}</b>`;
  const { master } = await api('GET', `/v1/keys/owner?key=${encodeURIComponent(key)}`);
  await openMenu(master);
  assert.equal((await runCommand(`SET "${key}" "${MARKUP}"`)).trim(), 'OK');
  assert.equal(await redis(master, 'GET', key), MARKUP);
  assert.equal((await runCommand(`GET "${key}"`)).trim(), `"${MARKUP}"`);
  assert.match(await runCommand('NOSUCHCOMMAND'), /unknown command/);
  assert.equal(await menu().locator('.reply.error').count(), 1);
  assert.equal(await page.locator('img[src=x]').count(), 0);

  for (const arrow of ['ArrowUp', 'ArrowUp', 'ArrowUp', 'ArrowDown']) await page.keyboard.press(arrow);
  assert.equal(await menu().getByRole('textbox').inputValue(), `GET "${key}"`);
  await click('Run', menu());
  assert.equal(await menu().locator('.reply').count(), 4);
  await button('Close', menu()).click();
  assert.equal(await menu().count(), 0);
});

test('shouldAnswerTheSuggestedCommandAtEveryMasterUnlessRedirectsAreNotFollowed', async () => {
  for (const master of ['node-3', 'node-2', 'node-1']) {
    await openMenu(master);
    const suggestion = await menu().getByRole('textbox').getAttribute('placeholder');
    assert.equal((await runCommand(suggestion)).trim(), 'OK');
  }
  assert.match(await menu().locator('.redirects').last().textContent(), /MOVED 12714 .*node-3 replies/);

  await menu().getByLabel('Follow MOVED').uncheck();
  assert.match(await runCommand('GET greeting'), /MOVED 12714 .*\(node-3\)/s);
  await menu().getByLabel('Follow MOVED').check();
});

test('shouldCrashRestartPauseAndResumeWhenANodeIsClicked', async () => {
  await openMenu('node-6');
  await click('Crash');
  await card('node-6', '[data-state=down]').waitFor();
  await assert.rejects(redis('node-6', 'PING'));
  assert.equal(await button('Pause', menu()).isDisabled(), true);
  await click('Restart');
  await card('node-6', '[data-state=running]').waitFor();
  assert.equal(await redis('node-6', 'PING'), 'PONG');

  await click('Pause', menu());
  await card('node-6', '[data-state=paused]').waitFor();
  await fastForward({ condition: 'sees-failed', node: 'node-1', other: 'node-6' });
  assert.match(await redis('node-1', 'CLUSTER', 'NODES'), /slave,fail/);
  await card('node-6').getByText('FAIL', { exact: true }).waitFor();
  await click('Resume');
  assert.equal(await redis('node-6', 'PING'), 'PONG');
  await fastForward({ condition: 'converged' });
});

test('shouldIsolateAndHealWhenOnlyTheKeyboardIsUsed', async () => {
  const { keyboard } = harness.page;
  await keyboard.press('Escape');
  assert.equal(await focusedName(), 'node-6');
  for (const arrow of ['ArrowUp', 'ArrowLeft', 'ArrowDown']) await keyboard.press(arrow);
  await nextPoll();
  assert.equal(await focusedName(), 'node-5');
  await keyboard.press('Enter');
  await tabTo('Isolate');
  await press('Enter');
  await fastForward({ condition: 'cluster-down', node: 'node-5' });
  await fastForward({ condition: 'sees-failed', node: 'node-1', other: 'node-5' });
  assert.match(await redis('node-1', 'CLUSTER', 'NODES'), /slave,fail/);
  await card('node-5').getByText('cluster down').waitFor();
  assert.equal(await focusedName(), 'Isolate');

  await keyboard.press('Escape');
  await tabTo(`Heal ${(await faults())[0].description}`);
  await press('Space');
  await fastForward({ condition: 'converged' });
  assert.match(await redis('node-5', 'CLUSTER', 'INFO'), /cluster_state:ok/);
});

test('shouldPartitionWhenSidesAreChosenWithTheKeyboard', async () => {
  const { keyboard } = harness.page;
  await button('Partition…').press('Enter');
  assert.equal(await button('Partition').isDisabled(), true);
  for (const key of ['Tab', 'Tab', 'Tab', 'Tab', 'Space']) await keyboard.press(key);
  await menu().getByLabel('node-5').check();
  await tabTo('Partition');
  await press('Enter');
  assert.deepEqual((await faults()).map(({ a }) => a.toSorted()), [['node-4', 'node-5']]);
  await fastForward({ condition: 'cluster-down', node: 'node-4' });
  assert.match(await redis('node-4', 'CLUSTER', 'INFO'), /cluster_state:fail/);
  await healAll();
});

test('shouldSlowOrCutALinkWhenItIsClicked', async () => {
  const { page } = harness;
  const [master, replica] = await Promise.all(['node-1', 'node-4'].map(centerOf));
  const clickLink = () => page.mouse.click(master.x, (master.y + replica.y) / 2);
  await clickLink();
  await button('Other fault…').click();
  await menu().getByRole('textbox', { name: 'latency' }).fill('1h');
  await click('Inject');
  await redis('node-1', 'SET', '{b}slow', 'value');
  await card('node-4').getByText(/lag [1-9]/).waitFor();
  assert.deepEqual(await redis('node-4', 'KEYS', '{b}slow'), []);

  await clickLink();
  await click('Cut link');
  await openMenu('node-2');
  await button('Slow…').click();
  await menu().getByLabel('Other end').selectOption('node-3');
  await click('200ms');
  assert.deepEqual((await faults()).map(({ kind, a, b }) => [kind, ...a, ...b]),
    [['latency', 'node-1', 'node-4'], ['partition', 'node-1', 'node-4'], ['latency', 'node-2', 'node-3']]);
  await click(`Heal ${(await faults())[2].description}`);
  assert.equal((await faults()).length, 2);
});

test('shouldRestoreTheClusterWhenResetIsClicked', async () => {
  await button('Reset', harness.page.locator('#header')).click();
  await click('Erase and reset', menu());
  assert.deepEqual(await faults(), []);
  assert.equal(await redis('node-1', 'DBSIZE'), 0);
  await harness.page.getByText('No active faults.').waitFor();
});

test('shouldFreezeStepAndSpeedUpTheClock', async () => {
  const { page } = harness;
  const clock = page.locator('#clock');
  const serverTimeMs = async () => {
    const [seconds, microseconds] = await redis('node-1', 'TIME');
    return Number(seconds) * 1000 + Math.floor(Number(microseconds) / 1000);
  };
  await click('Freeze');
  await button('Unfreeze').waitFor();
  assert.equal(await page.getByLabel('Clock speed').inputValue(), 'frozen');
  const frozenAtMs = await serverTimeMs();
  await click('Step', clock);
  assert.equal(await serverTimeMs(), frozenAtMs + 1000);
  await page.getByLabel('Step size').selectOption('5s');
  await expectRequest(() => button('Step', clock).press('Enter'));
  assert.equal(await serverTimeMs(), frozenAtMs + 6000);
  await click('Unfreeze');
  await waitFor('the clock to run', async () => await serverTimeMs() > frozenAtMs + 6000);

  await click('Freeze');
  await button('Unfreeze').waitFor();
  await expectRequest(() => page.getByLabel('Clock speed').selectOption('5'));
  const { frozen, speed } = await api('GET', '/v1/clock');
  assert.deepEqual({ frozen, speed }, { frozen: false, speed: 5 });
  await api('PUT', '/v1/clock', { speed: 1 });
  await waitFor('the speed to follow the server',
    async () => await page.getByLabel('Clock speed').inputValue() === '1');
});

test('shouldLoseWritesWhenALineIsDraggedAroundAMasterAndItsWriter', async () => {
  const { page } = harness;
  await openMenu('node-1');
  await click('Add writer');
  await waitFor('the writer to write', async () => await redis('node-1', 'DBSIZE') > 0);
  await page.keyboard.press('Escape');
  await card('writer-1').waitFor();
  // The node timeout must not pass before the test has written, however slow the machine is.
  await api('PUT', '/v1/clock', { frozen: true });

  await dragAroundNode1();
  await page.keyboard.press('Escape');
  await page.mouse.up();
  assert.equal(await page.locator('[data-side]').count(), 0);
  await dragAroundNode1();
  const sides = await Promise.all(['node-1', 'writer-1', 'node-4'].map(name => card(name).getAttribute('data-side')));
  assert.deepEqual(sides, ['B', 'B', 'A']);
  await expectRequest(() => page.mouse.up());
  const partitions = await faults();
  assert.deepEqual(partitions.map(({ a, b }) => [a, b.length]), [[['node-1'], 5]]);

  await click('Stop writer-1');
  await openMenu('writer-1');
  await click('Write 10 keys');
  await menu().getByText('10 of 10 acknowledged').waitFor();
  await redis('node-1', 'SET', `{b}${MARKUP}`, MARKUP);
  await fastForward({ condition: 'master', node: 'node-4' });
  assert.deepEqual([await roleOf('node-1'), await roleOf('node-4')], ['master', 'master']);
  await page.locator('#slots [data-claim=contested]', { hasText: 'node-1 and node-4' }).waitFor();
  await page.locator('#health', { hasText: 'split brain' }).waitFor();
  await fastForward({ condition: 'cluster-down', node: 'node-1' });
  await card('node-1', '[aria-label*="cluster down"][aria-label*=suspects]').waitFor();
  assert.doesNotMatch(await card('node-2').textContent(), /suspected|FAIL/);
  await click('Write 10 keys');
  await page.locator('#clients .refused', { hasText: '10' }).waitFor();

  const written = await redis('node-1', 'DBSIZE');
  await healAll();
  assert.equal((await api('GET', '/v1/clock')).frozen, true);
  await click('Unfreeze');
  const lost = written - await redis('node-4', 'DBSIZE');
  assert.ok(lost > 10, `lost=${lost}`);
  await button(`${lost} lost writes`).click();
  const dialog = page.getByRole('dialog', { name: 'Lost writes' });
  await dialog.getByText(MARKUP).waitFor();
  assert.equal(await dialog.locator('tbody tr').count(), lost);
  assert.equal(await dialog.locator('tbody').getByText('Redis permits this').count(), lost);
  assert.equal(await page.locator('#clients .lost').first().textContent(), String(lost - 1));
  assert.equal(await page.locator('img[src=x]').count(), 0);
  await button('Close', dialog).click();
});

test('shouldPromoteAReplicaWhenFailOverIsClicked', async () => {
  await openMenu('node-5');
  await click('Fail over');
  await card('node-5', '[data-role=master]').waitFor();
  assert.equal(await roleOf('node-5'), 'master');
});

test('shouldMoveAndStartAClientWhenItIsClicked', async () => {
  const { page } = harness;
  const name = 'checkout';
  await api('PUT', `/v1/clients/${name}`, {});
  await openMenu(name);
  await menu().getByLabel('Node').selectOption('node-3');
  await click('Move');
  assert.equal((await client(name)).placedWith, 'node-3');
  await click('Start writing');
  await waitFor('the writer to write', async () => await redis('node-3', 'DBSIZE') > 0);
  await click('Stop writing');
  await page.keyboard.press('Escape');
  const written = await redis('node-3', 'DBSIZE');
  await click(`Start ${name}`);
  await waitFor('the writer to write again', async () => await redis('node-3', 'DBSIZE') > written);
  await click(`Stop ${name}`);
});

test('shouldRemoveAClientWhenDeleteIsClickedAndNoFaultNamesIt', async () => {
  const { page } = harness;
  await api('PUT', '/v1/clients/mistake', {});
  const { fault } = await api('POST', '/v1/faults', { kind: 'isolate', a: ['mistake'] });
  await openMenu('mistake');
  await button('Delete').click();
  await page.locator('.notice', { hasText: 'mistake' }).waitFor();
  await button('Dismiss').click();
  assert.equal(await page.locator('.notice').count(), 0);
  await api('DELETE', `/v1/faults/${fault.id}`);

  await click('Delete');

  await card('mistake').waitFor({ state: 'detached' });
  assert.equal(await client('mistake'), undefined);
});

test('shouldKeepAClientNameAsTextWhenItIsMarkup', async () => {
  const { page } = harness;
  const name = '<img/src=x>';
  const { address } = (await api('GET', '/v1/topology')).nodes.find(node => node.name === 'node-4');
  const application = new Redis(`redis://${address}`, { connectionName: name, protocol: 2 });
  try {
    await application.set('{b}named', 'value');
  } finally {
    application.disconnect();
  }
  const row = page.locator('#clients tr', { hasText: name });
  assert.equal(await row.locator('.acknowledged').textContent(), '1');
  assert.equal(await row.getByRole('button').count(), 0);
  assert.equal(await page.locator('img[src=x]').count(), 0);
  await openMenu('clients');
  await menu().getByText('connect directly').waitFor();
});

test('shouldMarkTheSlotWhenAMigrationIsHeld', async () => {
  await api('POST', '/v1/reshard', { to: 'node-3', key: 'b', holdAt: 'opened' });
  assert.match(await redis('node-4', 'CLUSTER', 'NODES'), /\[3300->-/);
  await harness.page.locator('#migrations', { hasText: 'slot 3300: node-4 → node-3' }).waitFor();
});

test('shouldAskForTheTokenWhenItIsMissingOrWrong', async () => {
  const { page } = harness;
  await page.evaluate(() => sessionStorage.clear());
  await page.reload();
  await page.getByText('The console needs a token').waitFor();
  await page.getByLabel('Token').fill('wrong');
  await page.keyboard.press('Enter');
  await page.getByText('The token was rejected').waitFor();
  assert.equal(await page.locator('.node').count(), 0);
  await page.getByLabel('Token').fill(harness.tool.token);
  await button('Connect', page).click();
  await page.locator('.node').first().waitFor();
  assert.equal(await page.locator('#connection').isVisible(), false);
});

test('shouldCoverThePageWhenTheServerHasStopped', async () => {
  await harness.tool.stop();
  await harness.page.getByText('The server is not responding').waitFor();
  assert.equal(await harness.page.locator('#main').getAttribute('inert'), '');
});
