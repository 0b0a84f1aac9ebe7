// Tests the console's polling with a simulated page, server and timers.
import assert from 'node:assert/strict';
import { mock, test } from 'node:test';
import { setImmediate as settle } from 'node:timers/promises';
import * as store from '../../main/resources/io/clusterjar/control/console/store.js';

/** The requests that have no response yet. */
const pending = [];
const published = [];
const page = Object.assign(new EventTarget(), { hidden: false });
Object.assign(globalThis, {
  window: globalThis,
  document: page,
  location: new URL('http://127.0.0.1/'),
  fetch: async url => url.pathname === '/v1/fault-kinds'
    ? { ok: true, json: () => ({ kinds: [] }) }
    : new Promise(resolve => pending.push({ url, resolve })),
});
Object.defineProperty(globalThis, 'sessionStorage', { value: { getItem: () => 'token' } });
mock.timers.enable({ apis: ['setTimeout'] });
store.subscribe((state, replaced) => published.push([state.name, replaced]));

async function respond(name, status = 200) {
  const json = () => ({ name, generation: 0, faults: [], clock: { timeMs: 0 } });
  pending.shift().resolve({ ok: status === 200, status, headers: new Headers(), json });
  await settle();
}

async function advanceOneMinute() {
  mock.timers.tick(60_000);
  await settle();
}

test('shouldSendOneRequestAtATimeWhenRefreshesPileUp', async () => {
  store.startPolling();
  await settle();
  for (let i = 0; i < 3; i++) void store.refresh();
  await advanceOneMinute();
  assert.equal(pending.length, 1);
  await respond('first');
  await respond('second');
  assert.equal(pending.length, 0);
  assert.deepEqual(published.splice(0), [['first', true], ['second', false]]);
});

test('shouldNotPollWhileThePageIsHidden', async () => {
  page.hidden = true;
  await advanceOneMinute();
  assert.equal(pending.length, 0);
  page.hidden = false;
  page.dispatchEvent(new Event('visibilitychange'));
  await settle();
  assert.equal(pending.length, 1);
});

test('shouldDiscardAnEarlierResponseWhenTheDeploymentIsSwitched', async () => {
  void store.showDeployment('demo');
  await respond('stale');
  assert.equal(pending[0].url.search, '?deployment=demo');
  await respond('demo');
  assert.deepEqual(published.splice(0), [['demo', true]]);
});

test('shouldReturnToTheMainDeploymentWhenTheDemoHasEnded', async () => {
  await advanceOneMinute();
  await respond('none', 404);
  assert.equal(pending[0].url.search, '');
  await respond('main');
  assert.deepEqual(published.splice(0), [['main', true]]);
});
