// Facts derived from the state: shards, suspicion, slot ownership and the links that faults affect. No DOM access.

/** @import { Client, Fault, NodeInfo, State } from './types.js' */
/** @typedef {{key: string, title: string, hue: number | null, nodes: NodeInfo[]}} Group */
/** @typedef {{from: number, to: number, owners: NodeInfo[]}} SlotRange */

export const SLOT_COUNT = 16384;
const DIRECT_CLIENTS = 'clients';

/** Compares names so that node-2 precedes node-10. */
export const compareNames = new Intl.Collator('en', { numeric: true }).compare;

/**
 * Returns a shard's hue, from green to violet, because red and amber mean failure. The timeline uses the same formula.
 * @param {number} shard
 */
function shardHue(shard) {
  return Math.round(80 + (125 + shard * 74.5) % 195);
}

/**
 * Groups the nodes into shards, sentinels and proxies. The order ignores roles, so that a failover moves nothing.
 * @param {State} state
 * @returns {Group[]}
 */
export function groupsOf(state) {
  /** @type {Map<string, Group>} */
  const groups = new Map();
  const rank = (/** @type {NodeInfo} */ node) =>
    node.type === 'redis' ? node.shard ?? SLOT_COUNT : SLOT_COUNT + (node.type === 'sentinel' ? 1 : 2);
  for (const node of state.nodes.toSorted((x, y) => rank(x) - rank(y) || compareNames(x.name, y.name))) {
    const key = String(rank(node));
    const hue = node.type === 'redis' && node.shard !== null ? shardHue(node.shard) : null;
    const group = groups.get(key) ?? { key, title: groupTitle(state, node), hue, nodes: [] };
    group.nodes.push(node);
    groups.set(key, group);
  }
  return [...groups.values()];
}

/**
 * @param {State} state
 * @param {NodeInfo} node
 */
function groupTitle(state, node) {
  if (node.type !== 'redis') return node.type === 'sentinel' ? 'sentinels' : 'proxies';
  if (node.shard === null) return 'no shard';
  if (state.kind === 'cluster') return `shard ${node.shard + 1}`;
  return state.masterNames[node.shard] ?? 'standalone';
}

/**
 * Returns the names of everything that a network fault can target: nodes and client views.
 * @param {State} state
 */
export function endpointsOf(state) {
  return [...state.nodes, ...state.clients.filter(client => client.view)].map(({ name }) => name).sort(compareNames);
}

/**
 * Returns the client views and one entry for all other clients together, which is how `links` reports them.
 * @param {State} state
 * @returns {Client[]}
 */
export function clientsOnStage(state) {
  const views = state.clients.filter(client => client.view);
  const direct = state.clients.filter(client => client.origin === 'direct');
  if (direct.length === 0 || views.some(view => view.name === DIRECT_CLIENTS)) return views;
  const sum = (/** @type {'acknowledged' | 'refused' | 'unknown' | 'lost'} */ field) =>
    direct.reduce((total, client) => total + client[field], 0);
  return [...views, {
    name: DIRECT_CLIENTS, view: false, origin: 'direct', placedWith: null, writing: false,
    acknowledged: sum('acknowledged'), refused: sum('refused'), unknown: sum('unknown'), lost: sum('lost'),
  }];
}

/**
 * Returns, for each node, the nodes that list it in a field.
 * @param {State} state
 * @param {'suspects' | 'seesFailed'} field
 */
export function reportersOf(state, field) {
  /** @type {Map<string, string[]>} */
  const reporters = new Map();
  for (const node of state.nodes) {
    for (const name of node[field] ?? []) {
      if (!reporters.has(name)) reporters.set(name, []);
      reporters.get(name)?.push(node.name);
    }
  }
  return reporters;
}

/**
 * Returns a node's epoch as text, or an empty string if it has none. Redis nodes only have one in a cluster.
 * @param {State} state
 * @param {NodeInfo} node
 */
export function epochOf(state, node) {
  return node.epoch !== null && (state.kind === 'cluster' || node.type === 'sentinel') ? `epoch ${node.epoch}` : '';
}

/**
 * Returns the masters of a group that are not down.
 * @param {NodeInfo[]} nodes
 */
export function mastersOf(nodes) {
  return nodes.filter(node => node.type === 'redis' && node.role === 'master' && node.state !== 'down');
}

/**
 * Divides all slots into ranges by the masters that claim them. A range with several owners is contested.
 * @param {State} state
 * @returns {SlotRange[]}
 */
export function slotRanges(state) {
  const edges = mastersOf(state.nodes)
    .flatMap(node => (node.slots ?? []).flatMap(([from, to]) =>
      [{ slot: from, node, opens: true }, { slot: to + 1, node, opens: false }]))
    .sort((x, y) => x.slot - y.slot || Number(x.opens) - Number(y.opens));
  /** @type {SlotRange[]} */
  const ranges = [];
  /** @type {Set<NodeInfo>} */
  const owners = new Set();
  let from = 0;
  for (const { slot, node, opens } of edges) {
    if (slot > from) ranges.push({ from, to: slot - 1, owners: [...owners] });
    from = slot;
    if (opens) owners.add(node);
    else owners.delete(node);
  }
  if (from < SLOT_COUNT) ranges.push({ from, to: SLOT_COUNT - 1, owners: [] });
  return ranges;
}

/**
 * Returns the names of masters that claim the same slots or, outside a cluster, the same replication group.
 * @param {State} state
 */
export function rivalMasters(state) {
  const claims = state.kind === 'cluster'
    ? slotRanges(state).map(range => range.owners)
    : groupsOf(state).map(group => mastersOf(group.nodes));
  return new Set(claims.filter(owners => owners.length > 1).flat().map(node => node.name));
}

/**
 * @typedef {object} NetworkFault
 * @property {Fault} fault
 * @property {boolean} cuts true if it blocks traffic, false if it only degrades it
 * @property {Set<string>} a
 * @property {Set<string>} b
 */

/**
 * Returns the network faults with both sides spelled out. A client is on the side of the node it is placed with.
 * @param {State} state
 * @returns {NetworkFault[]}
 */
export function networkFaults(state) {
  const everyone = [...state.nodes, ...state.clients].map(({ name }) => name);
  const side = (/** @type {string[]} */ names) => new Set([...names.filter(name => name !== '*'), ...state.clients
    .filter(client => names.includes('*') || names.includes(client.placedWith ?? '')).map(client => client.name)]);
  return state.faults.filter(fault => fault.linkEffect !== 'none').map(fault => {
    const named = side(fault.a);
    const a = fault.a.length > 0 ? named : new Set(everyone);
    const b = fault.b.length > 0 ? side(fault.b) : new Set(everyone.filter(name => !named.has(name)));
    return { fault, cuts: fault.linkEffect === 'blocks', a, b };
  });
}

/**
 * Returns true if the fault lies between the two endpoints.
 * @param {NetworkFault} fault
 * @param {string} x
 * @param {string} y
 */
export function separates({ a, b }, x, y) {
  return (a.has(x) && b.has(y)) || (a.has(y) && b.has(x));
}
