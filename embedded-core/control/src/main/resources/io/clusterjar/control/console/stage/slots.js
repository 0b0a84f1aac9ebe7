// The strip that shows which master claims which slots or, outside a cluster, which replication group.
import { h, keyedList, setAttributes, setText } from '../dom.js';
import { SLOT_COUNT, compareNames, mastersOf, slotRanges } from '../topology.js';

/** @import { NodeInfo, State } from '../types.js' */
/** @import { Group, SlotRange } from '../topology.js' */
/** @typedef {SlotRange & {label: string}} LabeledRange */
/** @typedef {LabeledRange & {hue: number}} Segment */
/** @typedef {{slot: number, text: string}} Migration */

/** With more ranges than this, the strip shows samples of equal width. */
const MAX_SEGMENTS = 256;
const MAX_MIGRATION_MARKERS = 64;

/** Returns the strip and the function that updates it. */
export function createSlotStrip() {
  const heading = h('h2');
  const segments = h('div', { class: 'segments', role: 'list' });
  const markers = h('div', { class: 'markers' });
  const migrating = h('span', { 'class': 'badge', 'data-level': 'warn', 'id': 'migrations' });
  const renderSegments = keyedList(segments, (/** @type {Segment} */ segment) => segment.from, segmentElement);
  const renderMarkers = keyedList(markers, (/** @type {Migration} */ migration) => migration.text, migration => {
    const element = h('i', { title: migration.text });
    element.style.left = percent(migration.slot + 0.5);
    return { element, update: () => undefined };
  });
  const element = h('div', { id: 'slots' }, heading, h('div', { class: 'strip' }, segments, markers), migrating);
  const update = (/** @type {State} */ state, /** @type {Group[]} */ groups) => {
    setText(heading, state.kind === 'cluster' ? 'Slots' : 'Master');
    const hues = new Map(groups.flatMap(group => group.nodes.map(node => [node, group.hue])));
    const ranges = state.kind === 'cluster' ? slotSegments(state) : groupSegments(groups);
    renderSegments(ranges.map(range => ({ ...range, hue: hues.get(range.owners[0]) ?? 0 })));
    const migrations = state.nodes.flatMap(node =>
      (node.migrating ?? []).map(({ slot, to }) => ({ slot, text: `slot ${slot}: ${node.name} → ${to}` })));
    renderMarkers(migrations.slice(0, MAX_MIGRATION_MARKERS));
    migrating.hidden = migrations.length === 0;
    setText(migrating, migrations.length === 1 ? migrations[0].text : `${migrations.length} slots migrating`);
  };
  return { element, update };
}

/** @param {number} slots */
function percent(slots) {
  return `${100 * slots / SLOT_COUNT}%`;
}

/**
 * @param {State} state
 * @returns {LabeledRange[]}
 */
function slotSegments(state) {
  let ranges = slotRanges(state);
  if (ranges.length > MAX_SEGMENTS) {
    const size = SLOT_COUNT / MAX_SEGMENTS;
    /** @type {NodeInfo[][]} */
    const samples = [];
    for (const { from, to, owners } of ranges) {
      for (let i = Math.floor(from / size); i <= to / size; i++) {
        if (!samples[i] || owners.length > samples[i].length) samples[i] = owners;
      }
    }
    ranges = samples.map((owners, i) => ({ from: i * size, to: (i + 1) * size - 1, owners }));
    return ranges.map(range => ({ ...range, label: `part of ${range.from}–${range.to}` }));
  }
  return ranges.map(range =>
    ({ ...range, label: range.from === range.to ? `${range.to}` : `${range.from}–${range.to}` }));
}

/**
 * @param {Group[]} groups
 * @returns {LabeledRange[]}
 */
function groupSegments(groups) {
  const shards = groups.filter(group => group.hue !== null);
  const size = SLOT_COUNT / shards.length;
  return shards.map((group, i) =>
    ({ from: i * size, to: (i + 1) * size - 1, owners: mastersOf(group.nodes), label: group.title }));
}

function segmentElement() {
  const [names, range] = [h('b'), h('span')];
  const element = h('div', { role: 'listitem' }, names, range);
  const update = (/** @type {Segment} */ { from, to, owners, label, hue }) => {
    const text = owners.map(node => node.name).sort(compareNames).join(' and ') || 'no master';
    setText(names, text);
    setText(range, label);
    setAttributes(element, {
      'data-claim': ['none', 'single'][owners.length] ?? 'contested',
      'title': `${label}: ${text}${owners.length > 1 ? ' (contested)' : ''}`,
    });
    element.style.setProperty('--hue', String(hue));
    Object.assign(element.style, { left: percent(from), width: percent(to - from + 1) });
  };
  return { element, update };
}
