// Positions of groups, nodes and clients on the stage. No DOM access.

/** @import { Client } from '../types.js' */
/** @import { Group } from '../topology.js' */
/** @typedef {{x: number, y: number, width: number, height: number}} Box */

/**
 * @typedef {object} Layout
 * @property {'full' | 'narrow' | 'compact'} density
 * @property {number} width
 * @property {number} height larger than the available height if the stage must scroll
 * @property {number} middle the y coordinate between the two rows of nodes
 * @property {Map<string, Box>} groups
 * @property {Map<string, Box>} endpoints
 */

const MARGIN = 14;
const CARD = { maxWidth: 184, fullWidth: 150, minWidth: 96, height: 70, gap: 10 };
const GROUP = { padding: 10, title: 28, gap: 14, maxWidth: 260, maxHeight: 400, minHeight: 236 };
const CLIENT = { width: 184, minWidth: 110, height: 26, gap: 8, band: 42 };
const CHIP = { maxWidth: 124, minWidth: 62, maxHeight: 30, minHeight: 19, gap: 7, padding: 4, groupGap: 6 };

/**
 * Lays out two facing rows of cards with the links between them or, if those do not fit, a grid of compact nodes.
 * @param {Group[]} groups
 * @param {Client[]} clients
 * @param {number} width
 * @param {number} height
 * @returns {Layout}
 */
export function layOut(groups, clients, width, height) {
  return twoRows(groups, clients, width, height) ?? grid(groups, clients, width, height);
}

/**
 * @param {Group[]} groups
 * @param {Client[]} clients
 * @param {number} width
 * @param {number} height
 * @returns {Layout | null}
 */
function twoRows(groups, clients, width, height) {
  const columnsOf = (/** @type {Group} */ group) => Math.ceil(group.nodes.length / 2);
  const columns = groups.reduce((sum, group) => sum + columnsOf(group), 0);
  const spacing = 2 * MARGIN + groups.length * (2 * GROUP.padding + GROUP.gap) - GROUP.gap
    + (columns - groups.length) * CARD.gap;
  const cardWidth = Math.min(CARD.maxWidth, Math.floor((width - spacing) / columns));
  const groupHeight = Math.min(GROUP.maxHeight, height - 2 * CLIENT.band);
  if (cardWidth < CARD.minWidth || groupHeight < GROUP.minHeight) return null;
  if (clients.length * (CLIENT.minWidth + CLIENT.gap) > width - 2 * MARGIN) return null;

  const spare = width - spacing - columns * cardWidth;
  const widening = Math.min(GROUP.maxWidth - CARD.maxWidth, spare / groups.length / 2);
  const extraGap = (spare - widening * groups.length) / (groups.length + 1);
  const oneRow = groups.every(group => group.nodes.length === 1);
  const frameHeight = oneRow ? GROUP.title + CARD.height + GROUP.padding : groupHeight;
  const top = Math.round((height - frameHeight) / (oneRow ? 2.6 : 2));
  const rowY = [top + GROUP.title, top + groupHeight - GROUP.padding - CARD.height];
  const middle = (rowY[0] + CARD.height + rowY[1]) / 2;
  /** @type {Layout} */
  const layout = {
    density: cardWidth < CARD.fullWidth ? 'narrow' : 'full', width, height, middle,
    groups: new Map(), endpoints: new Map(),
  };
  let x = MARGIN + extraGap;
  for (const group of groups) {
    const groupWidth = columnsOf(group) * (cardWidth + CARD.gap) - CARD.gap + 2 * GROUP.padding + widening;
    layout.groups.set(group.key, { x, y: top, width: groupWidth, height: frameHeight });
    const upper = Math.max(1, Math.floor(group.nodes.length / 2));
    [group.nodes.slice(0, upper), group.nodes.slice(upper)].forEach((nodes, row) => {
      const left = x + (groupWidth - nodes.length * (cardWidth + CARD.gap) + CARD.gap) / 2;
      nodes.forEach((node, i) => layout.endpoints.set(node.name,
        { x: Math.round(left + i * (cardWidth + CARD.gap)), y: rowY[row], width: cardWidth, height: CARD.height }));
    });
    x += groupWidth + GROUP.gap + extraGap;
  }
  const isAbove = (/** @type {Client} */ client) =>
    (layout.endpoints.get(client.placedWith ?? '')?.y ?? height) < middle;
  placeClients(layout, clients.filter(isAbove), top - CLIENT.height - CLIENT.gap);
  placeClients(layout, clients.filter(client => !isAbove(client)), (height + groupHeight) / 2 + CLIENT.gap);
  return layout;
}

/**
 * Places clients in one row, each as close to its node as the others allow.
 * @param {Layout} layout
 * @param {Client[]} clients
 * @param {number} y
 */
function placeClients(layout, clients, y) {
  const pitch = Math.min(CLIENT.width + CLIENT.gap, Math.floor((layout.width - 2 * MARGIN) / clients.length));
  const width = pitch - CLIENT.gap;
  const wanted = clients.map(client => {
    const node = layout.endpoints.get(client.placedWith ?? '');
    return { name: client.name, x: (node ? node.x + node.width / 2 : layout.width / 2) - width / 2 };
  }).sort((a, b) => a.x - b.x);
  let free = MARGIN;
  wanted.forEach((client, i) => {
    const sharing = wanted.filter(other => other.x === client.x).length;
    const centered = client.x - (sharing - 1) * pitch / 2;
    const x = Math.min(Math.max(free, centered), layout.width - MARGIN + CLIENT.gap - (wanted.length - i) * pitch);
    layout.endpoints.set(client.name, { x: Math.round(x), y, width, height: CLIENT.height });
    free = x + pitch;
  });
}

/**
 * Chooses the number of columns that gives the largest nodes, with one column of nodes for each group.
 * @param {Group[]} groups
 * @param {Client[]} clients
 * @param {number} width
 * @param {number} height
 * @returns {Layout}
 */
function grid(groups, clients, width, height) {
  const inner = width - 2 * MARGIN + CHIP.groupGap;
  const clientsPerRow = Math.max(1, Math.floor(inner / (CLIENT.minWidth + CLIENT.gap)));
  const clientRows = Math.ceil(clients.length / clientsPerRow);
  const clientsHeight = Math.max(1, clientRows) * (CLIENT.height + CLIENT.gap);
  const frame = 2 * CHIP.padding + CHIP.groupGap;
  const maxColumns = Math.max(1, Math.min(groups.length, Math.floor(inner / (CHIP.minWidth + frame))));
  const options = Array.from({ length: maxColumns }, (_, i) => {
    const rows = chunks(groups, i + 1);
    const nodeRows = rows.reduce((sum, row) => sum + depthOf(row), 0);
    const chipWidth = Math.min(CHIP.maxWidth, Math.floor(inner / (i + 1)) - frame);
    const available = height - clientsHeight - CHIP.groupGap - rows.length * (frame - CHIP.gap);
    const chipHeight = Math.min(CHIP.maxHeight, Math.floor(available / nodeRows) - CHIP.gap);
    const score = chipHeight < CHIP.minHeight ? chipHeight - CHIP.minHeight : chipWidth * chipHeight;
    return { rows, chipWidth, chipHeight: Math.max(CHIP.minHeight, chipHeight), score };
  });
  const { rows, chipWidth, chipHeight } = options.reduce((best, option) => option.score >= best.score ? option : best);

  /** @type {Layout} */
  const layout = { density: 'compact', width, height, middle: height / 2, groups: new Map(), endpoints: new Map() };
  const heightOf = (/** @type {number} */ nodes) => nodes * (chipHeight + CHIP.gap) - CHIP.gap + 2 * CHIP.padding;
  const used = rows.reduce((sum, row) => sum + heightOf(depthOf(row)) + CHIP.groupGap, 0);
  const pitch = inner / Math.max(1, rows[0]?.length ?? 1);
  let y = Math.max(CHIP.groupGap, Math.floor((height - clientsHeight - used) / 2));
  for (const row of rows) {
    row.forEach((group, column) => {
      const x = Math.round(MARGIN + column * pitch + (pitch - chipWidth - frame) / 2);
      layout.groups.set(group.key, { x, y, width: chipWidth + 2 * CHIP.padding, height: heightOf(group.nodes.length) });
      group.nodes.forEach((node, i) => layout.endpoints.set(node.name, {
        x: x + CHIP.padding, y: y + CHIP.padding + i * (chipHeight + CHIP.gap), width: chipWidth, height: chipHeight,
      }));
    });
    y += heightOf(depthOf(row)) + CHIP.groupGap;
  }
  chunks(clients, clientsPerRow).forEach((row, i) => placeClients(layout, row, y + i * (CLIENT.height + CLIENT.gap)));
  layout.height = Math.max(height, y + clientsHeight);
  return layout;
}

/** @param {Group[]} row */
function depthOf(row) {
  return Math.max(...row.map(group => group.nodes.length));
}

/**
 * @template T
 * @param {T[]} items
 * @param {number} size
 */
function chunks(items, size) {
  return Array.from({ length: Math.ceil(items.length / size) }, (_, i) => items.slice(i * size, (i + 1) * size));
}
