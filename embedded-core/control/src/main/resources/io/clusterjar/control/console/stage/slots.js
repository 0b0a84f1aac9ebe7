// The strip that shows which master claims which slots or, outside a cluster, which replication group.
import { h, keyedList, setAttributes, setProse, setText } from '../dom.js';
import { formatCount, plural } from '../format.js';
import { SLOT_COUNT, compareNames, mastersOf, slotRanges } from '../topology.js';

/** @import { NodeInfo, State } from '../types.js' */
/** @import { Group, SlotRange } from '../topology.js' */
/** @typedef {SlotRange & {label: string}} LabeledRange */
/** @typedef {LabeledRange & {hue: number, shortening: number, fits: (text: string) => boolean}} Segment */
/** @typedef {{slot: number, text: string}} Migration */

/** With more ranges than this, the strip shows samples of equal width. */
const MAX_SEGMENTS = 256;
const MAX_MIGRATION_MARKERS = 64;
const MAX_LISTED_RANGES = 2;
/** The room that a label needs besides its text. */
const LABEL_MARGIN_PX = 6;

/** Returns the strip, the caption that spells out its problems, and the function that updates both. */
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
  const element = h('div', { id: 'slots' }, heading, h('div', { class: 'strip' }, segments, markers));
  const summary = h('span', { id: 'slot-summary' });
  const caption = h('p', { id: 'slot-caption' }, summary, migrating);
  const ruler = h('canvas').getContext('2d');
  const update = (/** @type {State} */ state, /** @type {Group[]} */ groups) => {
    setText(heading, state.kind === 'cluster' ? 'Slots' : 'Master');
    const hues = new Map(groups.flatMap(group => group.nodes.map(node => [node, group.hue])));
    const ranges = state.kind === 'cluster' ? slotSegments(state) : groupSegments(groups);
    const pixelsPerSlot = segments.clientWidth / SLOT_COUNT;
    if (ruler) ruler.font = getComputedStyle(segments).font;
    const fits = (/** @type {string} */ text, /** @type {number} */ slots) =>
      (ruler?.measureText(text).width ?? 0) + LABEL_MARGIN_PX <= slots * pixelsPerSlot;
    // Ranges of equal size get the same form of name.
    const masters = mastersOf(state.nodes);
    const shortening = Math.max(0, ...masters.map(node =>
      formsOf(node.name).findIndex(form => form === '' || fits(form, SLOT_COUNT / masters.length))));
    renderSegments(ranges.map(range => ({
      ...range, hue: hues.get(range.owners[0]) ?? 0, shortening, fits: text => fits(text, range.to - range.from),
    })));
    const problems = problemsOf(state, ranges);
    setProse(summary, problems.join(' · ') || describeHealth(state, ranges));
    setAttributes(summary, { 'data-level': problems.length > 0 ? 'bad' : 'note' });
    const migrations = state.nodes.flatMap(node =>
      (node.migrating ?? []).map(({ slot, to }) => ({ slot, text: `slot ${slot}: ${node.name} → ${to}` })));
    renderMarkers(migrations.slice(0, MAX_MIGRATION_MARKERS));
    migrating.hidden = migrations.length === 0;
    setText(migrating, migrations.length === 1 ? migrations[0].text : `${migrations.length} slots migrating`);
  };
  return { element, caption, update };
}

/**
 * Describes the ranges that have several masters or none, and counts the nodes that refuse requests.
 * @param {State} state
 * @param {LabeledRange[]} ranges
 */
function problemsOf(state, ranges) {
  const affected = ranges.filter(range => range.owners.length !== 1);
  const listed = affected.toSorted((x, y) => y.owners.length - x.owners.length).slice(0, MAX_LISTED_RANGES)
    .map(({ label, owners }) => {
      const isNamed = state.kind === 'cluster' || state.masterNames.length > 0;
      if (owners.length === 0) return isNamed ? `${label} has no master` : 'no master is up';
      if (state.kind === 'cluster') return `${namesOf(owners)} claim ${label}`;
      return `${namesOf(owners)} are masters${isNamed ? ` of ${label}` : ''}`;
    });
  if (affected.length > listed.length) listed.push(plural(affected.length - listed.length, 'more range'));
  const down = state.kind === 'cluster' ? state.nodes.filter(node => node.clusterOk === false).length : 0;
  return down > 0 ? [...listed, `cluster down on ${plural(down, 'node')}`] : listed;
}

/**
 * @param {State} state
 * @param {LabeledRange[]} ranges
 */
function describeHealth(state, ranges) {
  const masters = new Set(ranges.flatMap(range => range.owners)).size;
  if (state.kind === 'cluster') return `${SLOT_COUNT} slots on ${plural(masters, 'master')}`;
  return `${formatCount(masters)} of ${plural(ranges.length, 'master')} up`;
}

/**
 * Returns a label and its shorter forms, such as "node-2 and node-5", "2+5" and "".
 * @param {string} names
 */
function formsOf(names) {
  return [names, names.replaceAll('node-', '').replaceAll(' and ', '+'), ''];
}

/** @param {NodeInfo[]} nodes */
function namesOf(nodes) {
  return nodes.map(node => node.name).sort(compareNames).join(' and ');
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
  const update = (/** @type {Segment} */ { from, to, owners, label, hue, shortening, fits }) => {
    const text = namesOf(owners) || 'no master';
    const forms = owners.length === 1 ? formsOf(text).slice(shortening) : formsOf(text).with(-1, '!');
    setText(names, forms.find(fits) ?? '');
    setText(range, fits(`${text}  ${label}`) ? `  ${label}` : '');
    setAttributes(element, {
      'data-claim': ['none', 'single'][owners.length] ?? 'contested',
      'title': `${label}: ${text}${owners.length > 1 ? ' (contested)' : ''}`,
    });
    element.style.setProperty('--hue', String(hue));
    Object.assign(element.style, { left: percent(from), width: percent(to - from + 1) });
  };
  return { element, update };
}
