// Injects every kind of fault and starts a plan through the page's forms.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { useConsole } from './support/harness.js';
import { button } from './support/page.js';

const harness = useConsole(['--masters', '3', '--replicas', '1', '--seed', '1']);

/** Valid values by parameter name, else by type. A new kind needs an entry only if these do not suit it. */
const VALUES = {
  a: 'node-1', b: 'node-2, node-3', node: 'node-4', name: 'maxmemory-samples', value: '7',
  duration: '20s', integer: '5', number: '0.5',
};
const SPECIAL_VALUES = {
  ring: { a: 'all' }, request: { error: 'LOADING' }, move: { node: 'node-2', from: '0' },
  'damage-file': { file: 'nodes.conf' },
};
/** The kinds that change the clock, with the text that then appears in the header. */
const EFFECTS = { speed: '0.5× speed', freeze: 'Unfreeze' };

const api = (method, path, body) => harness.tool.api(method, path, body);
const menu = () => harness.page.locator('#popover');
const control = name => menu().getByLabel(name, { exact: true });
const descriptions = async () => (await api('GET', '/v1/faults')).faults.map(fault => fault.description);

/** Resets through the page, which then shows the result without waiting for the next poll. */
async function reset() {
  await button(harness.page, 'Reset').click();
  await button(menu(), 'Erase and reset').click();
  await menu().waitFor({ state: 'detached' });
}

async function chooseKind(page, name) {
  await button(page, 'Inject…').click();
  await page.getByLabel('kind', { exact: true }).selectOption(name);
  for (const closed of await page.locator('details').all()) {
    if (await closed.getAttribute('open') === null) await closed.locator('summary').click();
  }
}

/** Submits the open form, and returns the successful response. */
async function submit(label) {
  const [response] = await Promise.all([
    harness.page.waitForResponse(candidate => candidate.request().method() === 'POST'),
    button(menu(), label).click()]);
  assert.ok(response.ok(), `${response.request().postData()}: ${await response.text()}`);
  await menu().waitFor({ state: 'detached' });
  return response.json();
}

test('shouldInjectEveryKindOfFaultWhenItsFormIsFilled', async t => {
  const { page } = harness;
  const { kinds } = await api('GET', '/v1/fault-kinds');
  assert.ok(kinds.length > 25, `kinds=${kinds.length}`);
  await page.emulateMedia({ reducedMotion: 'reduce' });

  // Only an edge site accepts dns, and only a simulated application accepts call.
  for (const kind of kinds.filter(({ name }) => !['dns', 'call'].includes(name))) {
    await t.test(kind.name, async () => {
      await api('PUT', '/v1/clock', { frozen: kind.target !== 'cluster-clock', speed: 1 });
      await harness.tool.redis('node-1', ['SET', '{b}moved', 'value']);
      await chooseKind(page, kind.name);
      const required = kind.parameters.filter(parameter => parameter.required && parameter.type !== 'choice')
        .map(({ name, type }) => [name, (type !== 'duration' && VALUES[name]) || VALUES[type]]);
      const values = { ...Object.fromEntries(required), ...SPECIAL_VALUES[kind.name] };
      for (const [name, value] of Object.entries(values)) await control(name).fill(value);

      const { fault, faults } = await submit('Inject');

      if (kind.name in EFFECTS) {
        await page.locator('#clock :is(button, option:checked)', { hasText: EFFECTS[kind.name] })
          .waitFor({ state: 'attached' });
      } else {
        const { description } = fault ?? faults[0];
        assert.match(description, new RegExp(`^${kind.name === 'bridge' ? 'partition' : kind.name} `));
        await page.locator('#faults li', { hasText: description }).first().waitFor();
      }
    });
    await reset();
  }
});

test('shouldSendEachTypeOfOptionWhenItIsChanged', async () => {
  await chooseKind(harness.page, 'isolate');
  await control('a').fill('master(a,b)');
  await control('mode').selectOption('reset');
  await control('oneWay').check();
  await control('client').uncheck();
  const { master } = await api('GET', '/v1/keys/owner?key=a,b');
  assert.equal((await submit('Inject')).fault.description,
    `isolate ${master} mode=reset oneWay=true planes=bus,replication`);

  await chooseKind(harness.page, 'request');
  await control('commands').fill('GET\nSET');
  await control('nth').fill('3');
  await control('delay').fill('2s');
  assert.equal((await submit('Inject')).fault.description, 'request all commands=GET,SET nth=3 delay=2s');
  await reset();
});

test('shouldKeepTheFormAndShowTheErrorWhenAValueIsInvalid', async () => {
  await harness.page.locator('#stage [data-endpoint=node-2]').click();
  await button(menu(), 'Other fault…').click();
  await control('kind').selectOption('skew');
  await control('offset').fill('soon');
  await button(menu(), 'Inject').click();

  await menu().getByRole('alert').filter({ hasText: 'soon' }).waitFor();
  await control('offset').fill('-5s');
  assert.equal((await submit('Inject')).fault.description, 'skew node-2 offset=-5s');
  await reset();
});

test('shouldOfferAndDrawANewKindWhenTheServerListsIt', async () => {
  const page = await harness.open();
  const rename = async route => {
    const response = await route.fetch();
    await route.fulfill({ response, body: (await response.text()).replaceAll('"isolate"', '"quarantine"') });
  };
  await page.route(/\/v1\/(state|fault-kinds)$/, rename);
  await api('POST', '/v1/faults', { kind: 'isolate', a: ['node-2'] });
  await page.reload();

  await page.locator('.island').waitFor();
  await chooseKind(page, 'quarantine');
  await page.getByLabel('mode', { exact: true }).waitFor();
  await page.unrouteAll({ behavior: 'wait' });
  await reset();
});

test('shouldRunAndStopAPlanWhenItIsPasted', async () => {
  const { page } = harness;
  await api('PUT', '/v1/clock', { frozen: true });
  await button(page, 'Plan…').click();
  const example = await control('Plan').getAttribute('placeholder');
  await control('Plan').fill(`${example}\n@9s+1s explode node-1`);
  await button(menu(), 'Start plan').click();
  await menu().getByRole('alert').filter({ hasText: 'explode' }).waitFor();

  await control('Plan').fill(example);
  const { fault } = await submit('Start plan');
  await api('POST', '/v1/await',
    { condition: 'sees-failed', node: 'node-3', other: 'node-1', fastForward: true, timeout: '5m' });
  await page.locator('#faults li', { hasText: 'isolate node-1' }).waitFor();

  await button(page, `Heal ${fault.description}`).click();
  await page.locator('#faults li').first().waitFor({ state: 'detached' });
  assert.deepEqual(await page.locator('#faults-panel li > span').allTextContents(), ['freeze']);
  assert.deepEqual(await descriptions(), []);
  await reset();
});
