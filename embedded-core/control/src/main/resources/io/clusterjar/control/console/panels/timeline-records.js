// Reads the part of a recording that the live timeline draws, in slices, so that a long one does not block the page.

/** The limit is per kind, so that a flood of requests or dropped packets does not displace failovers. */
export const MAX_EVENTS_PER_KIND = 2000;

const SLICE_LINES = 4000;
/** The records that describe the recording, and lost writes, which the page counts. */
const UNLIMITED_KINDS = new Set(['recording', 'failure', 'lane', 'fault', 'node-fault', 'packets', 'lost-write']);
// Quotes inside JSON strings are escaped, so these patterns only match fields.
const KIND = /"kind":"([^"]*)"/;
const LANE = /"lane":"([^"]*)"/;
const OUTCOME = /"outcome":(\d)/;
const KEY_RANGE = /\d\.\.\d+ -> /;
/** Beyond the limit, an operation also stands for up to this many earlier ones of its lane and outcome. */
const MAX_MERGED = 19;

/**
 * Reads a response in the JSON Lines format. Beyond the limit, only each lane's latest event of a kind is kept,
 * because it determines the lane's state, such as its role. Operations are merged instead, so that their counts hold.
 * @param {Response} response
 * @returns {Promise<{records: unknown[], complete: boolean}>}
 */
export async function readRecords(response) {
  const lines = (await response.text()).split('\n');
  /** @type {Map<string, {count: number, olderLanes: Set<string>}>} */
  const kinds = new Map();
  /** @type {Map<string, {merged: number}>} */
  const merging = new Map();
  let complete = true;
  const records = [];
  for (let index = lines.length - 1; index >= 0; index--) {
    if (index > 0 && index % SLICE_LINES === 0) await new Promise(resolve => setTimeout(resolve));
    const line = lines[index];
    if (!line) continue;
    const kind = KIND.exec(line)?.[1] ?? '';
    const seen = kinds.get(kind) ?? { count: 0, olderLanes: new Set() };
    kinds.set(kind, seen);
    if (++seen.count > MAX_EVENTS_PER_KIND && !UNLIMITED_KINDS.has(kind)) {
      const lane = LANE.exec(line)?.[1] ?? '';
      if (kind === 'operation' && !KEY_RANGE.test(line)) {
        const group = `${OUTCOME.exec(line)?.[1]} ${line.includes('"lost":1')} ${lane}`;
        const later = merging.get(group);
        if (later && later.merged < MAX_MERGED) {
          later.merged++;
          complete = false;
        } else {
          const record = { ...JSON.parse(line), merged: 0 };
          merging.set(group, record);
          records.push(record);
        }
        continue;
      }
      if (kind !== 'operation' && seen.olderLanes.has(lane)) {
        complete = false;
        continue;
      }
      seen.olderLanes.add(lane);
    }
    records.push(JSON.parse(line));
  }
  return { records: records.reverse(), complete };
}
