// The curves of links and the lines of partitions. No DOM access.

/** @import { Box, Layout } from './layout.js' */
/** @typedef {{x: number, y: number}} Point */
/** @typedef {{from: Point, to: Point}} Line An infinite line through two points. */
/** @typedef {{from: Point, control: Point, to: Point}} Curve A quadratic Bézier curve. */

const CURVE_SAMPLES = 32;
const SEPARATION_ANGLES = 180;
/** Boxes that are further apart get separate enclosures. */
const MAX_ENCLOSED_GAP_PX = 70;

/** @param {Box} box */
export function centerOf(box) {
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

/**
 * Returns the curve between two endpoints. Links within a row bend into the space between the rows.
 * @param {Layout} layout
 * @param {Box} a
 * @param {Box} b
 * @returns {Curve}
 */
export function curveBetween(layout, a, b) {
  const [from, to] = [centerOf(a), centerOf(b)];
  const sameRow = a.y === b.y;
  const span = Math.abs(to.x - from.x);
  if (layout.arrangement === 'grid' && (sameRow || span === 0)) {
    // A straight link starts at the edges of the cards, so that its arrowhead and its cross are visible.
    const [dx, dy] = [Math.sign(to.x - from.x) / 2, Math.sign(to.y - from.y) / 2];
    const start = { x: from.x + dx * a.width, y: from.y + dy * a.height };
    const end = { x: to.x - dx * b.width, y: to.y - dy * b.height };
    return { from: start, control: { x: (start.x + end.x) / 2, y: (start.y + end.y) / 2 }, to: end };
  }
  if (layout.arrangement === 'rows') {
    // Links to distant nodes attach further out, so that they do not all meet in one point.
    const spread = (to.x - from.x) / layout.width * 0.6;
    from.x += spread * a.width;
    to.x -= spread * b.width;
    from.y += Math.sign((sameRow ? layout.middle : b.y) - a.y) * a.height / 2;
    to.y += Math.sign((sameRow ? layout.middle : a.y) - b.y) * b.height / 2;
  }
  const bend = sameRow ? (layout.middle - from.y) * Math.min(1.7, 0.25 + 2 * span / layout.width) : 0;
  // A client's link to the far row would otherwise be hidden behind the node in the near row.
  const obstructed = layout.arrangement === 'rows' && a.height !== b.height && span < a.width
    && (a.y < layout.middle) !== (b.y < layout.middle);
  const detour = obstructed ? 1.5 * (a.height > b.height ? a : b).width : 0;
  return { from, control: { x: (from.x + to.x) / 2 + detour, y: (from.y + to.y) / 2 + bend }, to };
}

/**
 * Returns a curve along the top of a box, for traffic whose receiver is not known.
 * @param {Box} box
 * @returns {Curve}
 */
export function curveAlong(box) {
  const y = box.y - 3;
  return { from: { x: box.x, y }, control: { x: box.x + box.width / 2, y }, to: { x: box.x + box.width, y } };
}

/**
 * Returns the distance between a curve's ends.
 * @param {Curve} curve
 */
export function spanOf({ from, to }) {
  return Math.hypot(to.x - from.x, to.y - from.y);
}

/**
 * @param {Curve} curve
 * @param {number} t from 0 to 1
 * @returns {Point}
 */
export function pointOn({ from, control, to }, t) {
  const [u, v, w] = [(1 - t) ** 2, 2 * t * (1 - t), t ** 2];
  return { x: u * from.x + v * control.x + w * to.x, y: u * from.y + v * control.y + w * to.y };
}

/**
 * @param {Curve} curve
 * @param {Point} point
 */
export function distanceTo(curve, point) {
  let nearest = Infinity;
  for (let i = 0; i < CURVE_SAMPLES; i++) {
    const [p, q] = [pointOn(curve, i / CURVE_SAMPLES), pointOn(curve, (i + 1) / CURVE_SAMPLES)];
    const [dx, dy] = [q.x - p.x, q.y - p.y];
    const t = Math.min(1, Math.max(0, ((point.x - p.x) * dx + (point.y - p.y) * dy) / (dx * dx + dy * dy || 1)));
    nearest = Math.min(nearest, Math.hypot(p.x + t * dx - point.x, p.y + t * dy - point.y));
  }
  return nearest;
}

/**
 * Returns true if the point is on side A of the line.
 * @param {Line} line
 * @param {Point} point
 */
export function isOnSideA({ from, to }, point) {
  return (to.x - from.x) * (point.y - from.y) - (to.y - from.y) * (point.x - from.x) > 0;
}

/**
 * Returns the position, from 0 to 1, at which the curve crosses the line, or null if both ends are on one side.
 * @param {Curve} curve
 * @param {Line} line
 */
export function crossing(curve, line) {
  const start = isOnSideA(line, curve.from);
  if (start === isOnSideA(line, curve.to)) return null;
  let [low, high] = [0, 1];
  while (high - low > 0.002) {
    const t = (low + high) / 2;
    if (isOnSideA(line, pointOn(curve, t)) === start) low = t;
    else high = t;
  }
  return low;
}

/**
 * Returns the line with the widest margin that has all of `a` on side A and all of `b` on the other, if one exists.
 * @param {Box[]} a
 * @param {Box[]} b
 * @returns {Line | null}
 */
export function separatingLine(a, b) {
  if (a.length === 0 || b.length === 0) return null;
  let best = null;
  let widest = 0;
  for (let i = 0; i < SEPARATION_ANGLES; i++) {
    const angle = 2 * Math.PI * i / SEPARATION_ANGLES;
    const [nx, ny] = [Math.cos(angle), Math.sin(angle)];
    const position = (/** @type {Box} */ box) => (box.x + box.width / 2) * nx + (box.y + box.height / 2) * ny;
    const reach = (/** @type {Box} */ box) => (Math.abs(nx) * box.width + Math.abs(ny) * box.height) / 2;
    const startOfA = Math.min(...a.map(box => position(box) - reach(box)));
    const endOfB = Math.max(...b.map(box => position(box) + reach(box)));
    if (startOfA - endOfB <= widest) continue;
    widest = startOfA - endOfB;
    const from = { x: nx * (startOfA + endOfB) / 2, y: ny * (startOfA + endOfB) / 2 };
    best = { from, to: { x: from.x + ny, y: from.y - nx } };
  }
  return best;
}

/**
 * Returns rectangles that together enclose all boxes of `inside` and touch none of `outside`. Neighbors share one.
 * @param {Box[]} inside
 * @param {Box[]} outside
 * @returns {Box[]}
 */
export function enclosures(inside, outside) {
  /** @type {Box[]} */
  let result = [];
  for (const box of inside.toSorted((a, b) => a.x - b.x || a.y - b.y)) {
    const partner = result.find(enclosure => distanceBetween(enclosure, box) <= MAX_ENCLOSED_GAP_PX
      && [...outside, ...result].every(other => other === enclosure
        || distanceBetween(boundsOf(enclosure, box), other) > 0));
    result = [...result.filter(enclosure => enclosure !== partner), boundsOf(partner ?? box, box)];
  }
  return result;
}

/**
 * Returns the larger of the horizontal and the vertical gap, which is negative if the boxes overlap.
 * @param {Box} a
 * @param {Box} b
 */
function distanceBetween(a, b) {
  return Math.max(a.x - b.x - b.width, b.x - a.x - a.width, a.y - b.y - b.height, b.y - a.y - a.height);
}

/**
 * @param {Box} a
 * @param {Box} b
 * @returns {Box}
 */
function boundsOf(a, b) {
  const [x, y] = [Math.min(a.x, b.x), Math.min(a.y, b.y)];
  const [right, bottom] = [Math.max(a.x + a.width, b.x + b.width), Math.max(a.y + a.height, b.y + b.height)];
  return { x, y, width: right - x, height: bottom - y };
}
