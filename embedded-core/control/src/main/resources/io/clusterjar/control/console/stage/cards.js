// The elements of groups, nodes and clients on the stage.
import { h, keyedList, setAttributes, setText } from '../dom.js';
import { formatBytes, formatCount, plural } from '../format.js';
import { epochOf, mastersOf, reportersOf, rivalMasters } from '../topology.js';

/** @import { Client, Fault, NodeInfo, State } from '../types.js' */
/** @import { Group } from '../topology.js' */
/** @import { Box, Layout } from './layout.js' */
/** @import { Network } from './network.js' */
/** @typedef {{text: string, level: 'bad' | 'warn' | 'note'}} Badge */
/** @typedef {[applies: unknown, text: string, level: Badge['level']]} Candidate */
/** @typedef {{node: NodeInfo, epoch: string, badges: Badge[], box: Box | undefined, cutOff: boolean}} NodeCard */
/** @typedef {{client: Client, box: Box | undefined, cutOff: boolean}} ClientCard */
/** @typedef {{group: Group, box: Box | undefined}} GroupFrame */

const CLUSTER_DOWN = 'cluster down';
/** The width of a client's card without its counts, and of one character of those. */
const CLIENT_NAME_PX = 105;
const CHAR_PX = 6.5;

/**
 * Returns a function that renders a state into the four layers.
 * @param {HTMLElement} groupLayer
 * @param {HTMLElement} islandLayer
 * @param {HTMLElement} nodeLayer
 * @param {HTMLElement} clientLayer
 * @returns {(state: State, groups: Group[], layout: Layout, network: Network) => void}
 */
export function createCards(groupLayer, islandLayer, nodeLayer, clientLayer) {
  const renderGroups = keyedList(groupLayer, (/** @type {GroupFrame} */ frame) => frame.group.key, groupFrame);
  const renderIslands = keyedList(islandLayer, (/** @type {Box} */ box) => JSON.stringify(box), islandFrame);
  const renderNodes = keyedList(nodeLayer, (/** @type {NodeCard} */ card) => card.node.name, nodeCard);
  const renderClients = keyedList(clientLayer, (/** @type {ClientCard} */ card) => card.client.name, clientCard);
  return (state, groups, layout, network) => {
    const { cutOff, islands } = network;
    const badgesOf = badgeFactory(state, network, layout.cards.width !== 'full');
    const placement = (/** @type {string} */ name) => ({ box: layout.endpoints.get(name), cutOff: cutOff.has(name) });
    renderGroups(groups.map(group => ({ group, box: layout.groups.get(group.key) })));
    renderIslands(islands);
    renderNodes(groups.flatMap(group => group.nodes)
      .map(node => ({ node, epoch: epochOf(state, node), badges: badgesOf(node), ...placement(node.name) })));
    renderClients(state.clients.map(client => ({ client, ...placement(client.name) })));
  };
}

/**
 * Returns a function that lists a node's problems, the most important first.
 * @param {State} state
 * @param {Network} network
 * @param {boolean} brief true if a card is too narrow for the names of other nodes
 * @returns {(node: NodeInfo) => Badge[]}
 */
function badgeFactory(state, { cutOff, framed }, brief) {
  const suspected = reportersOf(state, 'suspects');
  const failed = reportersOf(state, 'seesFailed');
  const rivals = rivalMasters(state);
  const failure = state.kind === 'cluster' ? 'FAIL' : 'ODOWN';
  return node => {
    // The small side of a partition suspects every other node, which does not mean that those are failing.
    const reporters = (suspected.get(node.name) ?? []).filter(reporter => !cutOff.has(reporter));
    const suspects = (node.suspects ?? []).filter(name => !failed.has(name));
    const injected = state.faults.filter(fault => fault.a.includes(node.name) && !framed.has(fault.id));
    /** @type {(faults: Fault[], level: Badge['level']) => Candidate[]} */
    const kindsOf = (faults, level) => [...new Set(faults.map(fault => fault.kind))].map(kind => [true, kind, level]);
    /** @type {Candidate[]} */
    const candidates = [
      // A fault without planes is one of the node itself: of its process, its disk or its clock.
      ...kindsOf(injected.filter(fault => fault.planes.length === 0), node.state === 'down' ? 'bad' : 'warn'),
      [rivals.has(node.name), 'contested', 'bad'],
      [failed.has(node.name), failure, 'bad'],
      ...kindsOf(injected.filter(fault => fault.planes.length > 0), 'warn'),
      [!failed.has(node.name) && reporters.length, brief ? 'suspected' : `suspected by ${nameOrCount(reporters)}`,
        'warn'],
      [state.kind === 'cluster' && node.clusterOk === false, CLUSTER_DOWN, 'bad'],
      [node.role === 'replica' && node.linkUp === false, 'link down', 'warn'],
      [node.migrating?.length, 'migrating', 'warn'],
      [suspects.length, `suspects ${brief ? suspects.length : nameOrCount(suspects)}`, 'note'],
    ];
    return candidates.filter(([applies]) => applies).map(([, text, level]) => ({ text, level }));
  };
}

/** @param {string[]} names */
function nameOrCount(names) {
  return names.length === 1 ? names[0] : plural(names.length, 'node');
}

/**
 * @param {HTMLElement} element
 * @param {Box | undefined} box
 */
function place(element, box) {
  if (!box) return;
  Object.assign(element.style,
    { left: `${box.x}px`, top: `${box.y}px`, width: `${box.width}px`, height: `${box.height}px` });
}

function islandFrame() {
  const element = h('div', { class: 'island' }, h('span', {}, 'cut off'));
  return { element, update: (/** @type {Box} */ box) => place(element, box) };
}

function groupFrame() {
  const [title, detail] = [h('b'), h('span')];
  const element = h('div', { class: 'shard' }, title, detail);
  const update = (/** @type {GroupFrame} */ { group, box }) => {
    const slots = Math.max(0, ...mastersOf(group.nodes).map(slotCount));
    setText(title, group.title);
    setText(detail, slots > 0 ? plural(slots, 'slot') : '');
    element.style.setProperty('--shard',
      group.hue === null ? 'var(--muted)' : `hsl(${group.hue} 55% var(--shard-lightness))`);
    place(element, box);
  };
  return { element, update };
}

/** @param {NodeInfo} node */
function slotCount(node) {
  return (node.slots ?? []).reduce((sum, [from, to]) => sum + to - from + 1, 0);
}

/** @param {NodeInfo} node */
function monitoredMasters(node) {
  const masters = Object.values(node.monitored ?? {});
  return masters.length > 1 ? plural(masters.length, 'master') : masters.map(name => `master: ${name}`).join();
}

/** @param {NodeCard} first */
function nodeCard(first) {
  const [role, progress, keys, detail] = [h('i'), h('span'), h('span'), h('span', { class: 'detail' })];
  const badgeRow = h('span', { class: 'badges' });
  const renderBadges = keyedList(badgeRow, (/** @type {Badge} */ badge) => badge.text, badge => {
    const element = h('span', { 'class': 'badge', 'data-symptom': badge.text === CLUSTER_DOWN }, badge.text);
    return { element, update: ({ level }) => setAttributes(element, { 'data-level': level }) };
  });
  const element = h('button', { 'class': 'node', 'data-endpoint': first.node.name, 'aria-haspopup': 'dialog' },
    h('span', { class: 'title' }, h('b', {}, first.node.name), role),
    h('span', { class: 'facts' }, progress, keys),
    h('span', { class: 'status' }, badgeRow, detail));
  const update = (/** @type {NodeCard} */ { node, epoch, badges, box, cutOff }) => {
    const kind = node.type === 'redis' ? node.role : node.type;
    const lag = node.role === 'replica' && node.lagBytes !== null ? `lag ${formatBytes(node.lagBytes)}` : '';
    setText(role, node.state === 'running' ? kind ?? '' : node.state);
    setText(progress, epoch || (node.offset === null ? '' : `offset ${formatCount(node.offset)}`));
    setText(keys, node.keys === null ? '' : plural(node.keys, 'key'));
    setText(detail, lag || monitoredMasters(node) || (badges.length === 0 ? node.address : ''));
    renderBadges(badges);
    const summary = [node.name, kind, node.state, epoch, keys.textContent, lag, cutOff && 'partitioned',
      ...badges.map(badge => badge.text)].filter(Boolean).join(', ');
    setAttributes(element, {
      'data-role': kind, 'data-state': node.state, 'data-cut-off': cutOff,
      'aria-label': summary, 'title': summary,
    });
    place(element, box);
  };
  return { element, update };
}

/** @param {ClientCard} first */
function clientCard(first) {
  const [acknowledged, refused, lost] = ['acknowledged', 'refused', 'lost'].map(name => h('span', { class: name }));
  const element = h('button', { 'class': 'client', 'data-endpoint': first.client.name, 'aria-haspopup': 'dialog' },
    h('b', {}, first.client.name), acknowledged, refused, lost);
  const update = (/** @type {ClientCard} */ { client, box, cutOff }) => {
    setText(acknowledged, `✓${formatCount(client.acknowledged)}`);
    setText(refused, client.refused > 0 && client.lost === 0 ? `✕${formatCount(client.refused)}` : '');
    setText(lost, client.lost > 0 ? `${formatCount(client.lost)} lost` : '');
    const summary = `${client.name}, client, ${client.acknowledged} acknowledged, ${client.refused} refused, `
      + `${client.lost} lost`;
    const countChars = element.textContent.length - client.name.length;
    setAttributes(element, {
      'data-writing': client.writing, 'data-cut-off': cutOff, 'aria-label': summary, 'title': summary,
      'data-narrow': (box?.width ?? 0) < CLIENT_NAME_PX + countChars * CHAR_PX,
    });
    place(element, box);
  };
  return { element, update };
}
