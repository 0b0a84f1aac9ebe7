// The links and partitions to draw for one state and layout. No DOM access.
import { networkFaults, separates } from '../topology.js';
import { crossing, curveAlong, curveBetween, enclosures, separatingLine } from './geometry.js';

/** @import { Plane, State } from '../types.js' */
/** @import { Curve, Line } from './geometry.js' */
/** @import { Box, Layout } from './layout.js' */

/**
 * @typedef {object} Wire The drawn connection between two endpoints, for both directions and all planes.
 * @property {string} from
 * @property {string} to
 * @property {Plane} plane
 * @property {Curve} curve
 * @property {number | null} cutAt where a fault blocks it, from 0 to 1
 * @property {boolean} degraded
 * @property {boolean} idle an end is down, or replication is not established
 */

/**
 * @typedef {object} Network
 * @property {Wire[]} wires
 * @property {Line[]} partitions with the smaller side as side A
 * @property {Box[]} islands rectangles around the cut-off nodes, because a separating line does not always exist
 * @property {Set<number>} framed the IDs of the faults that have such rectangles
 * @property {Set<string>} cutOff the endpoints on the side of a partition that has fewer nodes
 * @property {(from: string, to: string, plane: Plane) => Wire | null} wireBetween
 */

/** With more nodes than this, only the bus links of the highlighted node are drawn. */
const MAX_MESH_NODES = 12;
/** In a large cluster, the server sums a node's bus links into one link with this receiver. */
const ALL_PEERS = '*';
const PLANE_COUNT = 3;
const MAX_WIRES = 400;
const MAX_DRAWN_PARTITIONS = 8;

/**
 * @param {State} state
 * @param {Layout} layout
 * @param {string | null} highlighted
 * @returns {Network}
 */
export function networkOf(state, layout, highlighted) {
  const boxesOf = (/** @type {Set<string>} */ names) => [...names].flatMap(name => layout.endpoints.get(name) ?? []);
  const nodesIn = (/** @type {Set<string>} */ names) => state.nodes.filter(node => names.has(node.name)).length;
  const faults = networkFaults(state);
  const cuts = faults.filter(fault => fault.cuts).map((fault, i) => {
    const swap = fault.b.size > 0 && nodesIn(fault.b) < nodesIn(fault.a);
    const [smaller, larger] = swap ? [fault.b, fault.a] : [fault.a, fault.b];
    // A line or a frame would mislead if the fault leaves a node connected to both sides, or lets some traffic pass.
    const complete = state.nodes.every(node => fault.a.has(node.name) !== fault.b.has(node.name))
      && !fault.fault.oneWay && fault.fault.planes.length === PLANE_COUNT;
    const drawn = complete && i < MAX_DRAWN_PARTITIONS;
    const line = drawn ? separatingLine(boxesOf(smaller), boxesOf(larger)) : null;
    const others = new Set([...layout.endpoints.keys()].filter(name => !smaller.has(name)));
    const nodes = new Set(state.nodes.map(node => node.name).filter(name => smaller.has(name)));
    return { fault, smaller, line, complete, islands: drawn ? enclosures(boxesOf(nodes), boxesOf(others)) : [] };
  });
  const sentinels = new Set(state.nodes.filter(node => node.type === 'sentinel').map(node => node.name));
  const down = new Set(state.nodes.filter(node => node.state === 'down').map(node => node.name));

  /** @type {Network['wireBetween']} */
  const wireBetween = (from, to, plane) => {
    const [a, b] = [layout.endpoints.get(from), layout.endpoints.get(to)];
    if (a && to === ALL_PEERS) {
      return { from, to, plane, curve: curveAlong(a), cutAt: null, degraded: false, idle: false };
    }
    if (!a || !b || a === b) return null;
    const curve = curveBetween(layout, a, b);
    const cut = cuts.find(({ fault }) => separates(fault, from, to));
    const nearSmallerSide = cut?.smaller.has(from) ? 0.3 : 0.7;
    return {
      from, to, curve,
      // Sentinels talk to servers on the client plane, but their traffic has the role of the cluster bus.
      plane: sentinels.has(from) || sentinels.has(to) ? 'bus' : plane,
      cutAt: cut ? (cut.line && crossing(curve, cut.line)) ?? nearSmallerSide : null,
      degraded: faults.some(fault => !fault.cuts && separates(fault, from, to)),
      idle: down.has(from) || down.has(to),
    };
  };

  /** @type {Map<string, Wire>} */
  const wires = new Map();
  const add = (/** @type {string} */ from, /** @type {string} */ to, /** @type {Plane} */ plane, idle = false) => {
    const key = JSON.stringify(from < to ? [from, to] : [to, from]);
    const wire = wires.has(key) || wires.size >= MAX_WIRES ? null : wireBetween(from, to, plane);
    if (wire) wires.set(key, { ...wire, idle: wire.idle || idle });
  };
  for (const node of state.nodes) {
    if (node.role === 'replica' && node.master) add(node.master, node.name, 'replication', node.linkUp === false);
  }
  for (const client of state.clients) {
    if (client.placedWith) add(client.name, client.placedWith, 'client');
  }
  for (const { a, b } of faults) {
    if (a.size === 1 && b.size === 1) add([...a][0], [...b][0], 'bus');
  }
  const mesh = layout.arrangement === 'rows' && state.nodes.length <= MAX_MESH_NODES;
  for (const node of state.nodes.filter(candidate => mesh || candidate.name === highlighted)) {
    for (const peer of state.nodes) {
      const types = [node.type, peer.type];
      if (!types.includes('proxy') && (state.kind === 'cluster' || types.includes('sentinel'))) {
        add(node.name, peer.name, 'bus');
      }
    }
  }
  const placed = new Set(state.clients.filter(client => client.placedWith).map(client => client.name));
  for (const { from, to, plane } of state.links) {
    const wanted = from === highlighted || to === highlighted || (mesh && !placed.has(from) && !placed.has(to));
    if (plane === 'client' && wanted) add(from, to, plane);
  }
  return {
    wires: [...wires.values()],
    partitions: cuts.flatMap(cut => cut.line ?? []),
    islands: cuts.flatMap(cut => cut.islands),
    framed: new Set(cuts.filter(cut => cut.islands.length > 0).map(cut => cut.fault.fault.id)),
    cutOff: new Set(cuts.flatMap(cut => cut.complete ? [...cut.smaller] : [])),
    wireBetween,
  };
}
