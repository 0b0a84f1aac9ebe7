// Tests the limit on the events that the live timeline draws.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  MAX_EVENTS_PER_KIND, readRecords,
} from '../../main/resources/io/clusterjar/control/console/panels/timeline-records.js';

/** @param {object[]} records */
const read = records => readRecords(new Response(records.map(record => `${JSON.stringify(record)}\n`).join('')));
/** @param {number} length */
const requests = length => Array.from({ length }, (_, t) => ({ t, kind: 'request', lane: 'shop' }));

test('shouldKeepEveryEventWhenTheRecordingIsAtTheLimit', async () => {
  const events = requests(MAX_EVENTS_PER_KIND);

  assert.deepEqual(await read(events), { records: events, complete: true });
});

test('shouldKeepRareEventsAndTheLatestOthersWhenTheRecordingExceedsTheLimit', async () => {
  const rare = [{ t: 0, kind: 'role', lane: 'node-1' }, { t: 0, kind: 'request', lane: 'cart' }];
  const events = requests(3 * MAX_EVENTS_PER_KIND);

  const { records, complete } = await read([{ kind: 'recording' }, ...rare, ...events]);

  assert.equal(complete, false);
  assert.deepEqual(records, [{ kind: 'recording' }, ...rare, ...events.slice(-MAX_EVENTS_PER_KIND - 1)]);
});

test('shouldKeepTheCountOfEachOutcomeWhenOperationsExceedTheLimit', async () => {
  const events = Array.from({ length: 3 * MAX_EVENTS_PER_KIND },
    (_, t) => ({ t, kind: 'operation', lane: 'shop', outcome: t % 3 }));

  const { records } = await read(events);

  const count = outcome => records.filter(record => record.outcome === outcome)
    .reduce((sum, record) => sum + 1 + (record.merged ?? 0), 0);
  assert.deepEqual([0, 1, 2].map(count), Array(3).fill(MAX_EVENTS_PER_KIND));
  assert.ok(records.length < 1.2 * MAX_EVENTS_PER_KIND);
});
