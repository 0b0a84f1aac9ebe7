// Positions of groups, nodes and clients on the stage. No DOM access.

/** @import { Client } from '../types.js' */
/** @import { Group } from '../topology.js' */
/** @typedef {{x: number, y: number, width: number, height: number}} Box */

/**
 * @typedef {object} Layout
 * @property {'rows' | 'grid'} arrangement
 * @property {{lines: 1 | 2 | 3, width: 'full' | 'narrow' | 'tiny'}} cards how much text a node's card can show
 * @property {boolean} titled true if the groups have room for their titles
 * @property {number} width
 * @property {number} height larger than the available height if the stage must scroll
 * @property {number} middle the y coordinate between the two rows of nodes
 * @property {Map<string, Box>} groups
 * @property {Map<string, Box>} endpoints
 */

const MARGIN = 8;
const CARD = { maxWidth: 184, fullWidth: 150, minWidth: 96, height: 70, twoLineHeight: 32, gap: 10 };
const GROUP = { padding: 6, title: 28, gap: 8, maxWidth: 268, maxHeight: 400, minHeight: 236 };
const CLIENT = { width: 184, minWidth: 150, height: 26, gap: 8, band: 42 };
const GRID = { padding: 4, title: 20, gap: 6, maxGap: 30 };
/** The smallest card in a stage of fixed height, and in one that grows with its content. */
const MIN_CARD = { fixed: { width: 60, height: 19 }, growing: { width: 96, height: 44 } };

/**
 * Lays out two facing rows of cards with the links between them or, if those do not fit, a grid of groups.
 * @param {Group[]} groups
 * @param {Client[]} clients
 * @param {number} width
 * @param {number} height
 * @param {boolean} [grows] true if the page scrolls, so that the stage gets higher instead of shrinking its cards
 * @returns {Layout}
 */
export function layOut(groups, clients, width, height, grows = false) {
  return twoRows(groups, clients, width, height)
    ?? grid(groups, clients, width, height, grows ? MIN_CARD.growing : MIN_CARD.fixed);
}

/**
 * @param {number} width
 * @param {number} height
 * @returns {Layout['cards']}
 */
function cardSizeOf(width, height) {
  return {
    lines: height < CARD.twoLineHeight ? 1 : height < CARD.height ? 2 : 3,
    width: width < CARD.minWidth ? 'tiny' : width < CARD.fullWidth ? 'narrow' : 'full',
  };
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

  const spare = width - spacing - columns * cardWidth;
  const widening = Math.min(GROUP.maxWidth - CARD.maxWidth, spare / groups.length / 2);
  const extraGap = (spare - widening * groups.length) / (groups.length + 1);
  const oneRow = groups.every(group => group.nodes.length === 1);
  const frameHeight = oneRow ? GROUP.title + CARD.height + CARD.gap : groupHeight;
  const top = Math.round((height - frameHeight) / (oneRow ? 2.6 : 2));
  const rowY = [top + GROUP.title, top + groupHeight - CARD.gap - CARD.height];
  const middle = (rowY[0] + CARD.height + rowY[1]) / 2;
  /** @type {Layout} */
  const layout = {
    arrangement: 'rows', cards: cardSizeOf(cardWidth, CARD.height), titled: true, width, height, middle,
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
  const [above, below] = [clients.filter(isAbove), clients.filter(client => !isAbove(client))];
  if (Math.max(above.length, below.length) * (CLIENT.minWidth + CLIENT.gap) > width - 2 * MARGIN) return null;
  placeClients(layout, above, top - CLIENT.height - CLIENT.gap);
  placeClients(layout, below, (height + groupHeight) / 2 + CLIENT.gap);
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
 * Chooses the grid with the largest cards, and spreads it over the stage.
 * @param {Group[]} groups
 * @param {Client[]} clients
 * @param {number} width
 * @param {number} height
 * @param {{width: number, height: number}} minCard
 * @returns {Layout}
 */
function grid(groups, clients, width, height, minCard) {
  const inner = width - 2 * MARGIN + GRID.gap;
  const clientsPerRow = Math.max(1, Math.floor(inner / (CLIENT.minWidth + CLIENT.gap)));
  // One row is always reserved, so that the first client moves nothing.
  const clientsHeight = Math.max(1, Math.ceil(clients.length / clientsPerRow)) * (CLIENT.height + CLIENT.gap);
  const available = height - clientsHeight - MARGIN;
  const { rows, across, title, cardWidth, cardHeight, lines, spare } = gridOptions(groups, inner, available, minCard)
    .reduce((best, option) => option.score > best.score ? option : best);

  /** @type {Layout} */
  const layout = {
    arrangement: 'grid', cards: cardSizeOf(cardWidth, cardHeight), titled: title > 0, width, height,
    middle: height / 2, groups: new Map(), endpoints: new Map(),
  };
  const extraGap = Math.min(GRID.maxGap, Math.floor(spare / lines));
  const [pitchX, pitchY] = [cardWidth + GRID.gap, cardHeight + GRID.gap + extraGap];
  const columnWidth = inner / Math.max(1, rows[0]?.length ?? 1);
  let y = MARGIN + Math.floor((spare - extraGap * (lines - 1)) / 2);
  for (const row of rows) {
    const rowHeight = title + depthOf(row, across) * pitchY + 2 * GRID.padding;
    row.forEach((group, column) => {
      const left = MARGIN + (inner - row.length * columnWidth) / 2 + column * columnWidth;
      const frame = { x: Math.round(left), y, width: Math.floor(columnWidth) - GRID.gap };
      layout.groups.set(group.key, { ...frame, height: rowHeight - GRID.gap - extraGap });
      chunks(group.nodes, across).forEach((nodes, line) => nodes.forEach((node, i) => layout.endpoints.set(node.name, {
        x: Math.round(frame.x + (frame.width - nodes.length * pitchX + GRID.gap) / 2 + i * pitchX),
        y: y + title + GRID.padding + line * pitchY, width: cardWidth, height: cardHeight,
      })));
    });
    y += rowHeight;
  }
  y -= extraGap;
  chunks(clients, clientsPerRow).forEach((row, i) => placeClients(layout, row, y + i * (CLIENT.height + CLIENT.gap)));
  layout.height = Math.max(height, y + clientsHeight);
  return layout;
}

/**
 * Lists the grids that fit the width: each number of groups per row and of cards `across` a group, with and without
 * titles. A grid that must scroll has a negative score.
 * @param {Group[]} groups
 * @param {number} width
 * @param {number} height
 * @param {{width: number, height: number}} minCard
 */
function gridOptions(groups, width, height, minCard) {
  const options = [];
  for (let columns = 1; columns <= Math.max(1, groups.length); columns++) {
    const rows = chunks(groups, columns);
    for (let across = 1; across <= Math.max(1, depthOf(groups, 1)); across++) {
      const cardWidth = Math.min(CARD.maxWidth, Math.floor((width / columns - 2 * GRID.padding) / across) - GRID.gap);
      if (cardWidth < minCard.width && options.length > 0) break;
      const lines = Math.max(1, rows.reduce((sum, row) => sum + depthOf(row, across), 0));
      for (const title of [0, GRID.title]) {
        const room = height - rows.length * (title + 2 * GRID.padding) - lines * GRID.gap;
        const cardHeight = Math.max(minCard.height, Math.min(CARD.height, Math.floor(room / lines)));
        const spare = room - lines * cardHeight;
        // Titles are worth a fifth of the cards' area, unless the cards are small. A replica belongs below its master.
        const bonus = (title === 0 ? 1 : cardHeight > CARD.twoLineHeight + 8 ? 1.25 : 0) * (across > 1 ? 0.75 : 1);
        const score = spare < 0 ? spare : cardWidth * cardHeight * bonus;
        options.push({ rows, across, title, cardWidth, cardHeight, lines, spare: Math.max(0, spare), score });
      }
    }
  }
  return options;
}

/**
 * Returns the number of lines of cards in the largest group.
 * @param {Group[]} row
 * @param {number} across
 */
function depthOf(row, across) {
  return Math.ceil(Math.max(0, ...row.map(group => group.nodes.length)) / across);
}

/**
 * @template T
 * @param {T[]} items
 * @param {number} size
 */
function chunks(items, size) {
  return Array.from({ length: Math.ceil(items.length / size) }, (_, i) => items.slice(i * size, (i + 1) * size));
}
