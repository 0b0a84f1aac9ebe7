// Tests the limit on the events that the live timeline draws.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  MAX_EVENTS_PER_KIND, readRecords,
} from '../../main/resources/io/clusterjar/control/console/panels/timeline-records.js';

/** @param {object[]} records */
const read = records => readRecords(new Response(records.map(record => `${JSON.stringify(record)}\n`).join('')));
/** @param {number} length */
const requests = length => Array.from({ length }, (_, t) => ({ t, kind: 'operation', lane: 'shop' }));

test('shouldKeepEveryEventWhenTheRecordingIsAtTheLimit', async () => {
  const events = requests(MAX_EVENTS_PER_KIND);

  assert.deepEqual(await read(events), { records: events, complete: true });
});

test('shouldKeepRareEventsAndTheLatestOthersWhenTheRecordingExceedsTheLimit', async () => {
  const rare = [{ t: 0, kind: 'role', lane: 'node-1' }, { t: 0, kind: 'operation', lane: 'cart' }];
  const events = requests(3 * MAX_EVENTS_PER_KIND);

  const { records, complete } = await read([{ kind: 'recording' }, ...rare, ...events]);

  assert.equal(complete, false);
  assert.deepEqual(records, [{ kind: 'recording' }, ...rare, ...events.slice(-MAX_EVENTS_PER_KIND - 1)]);
});
