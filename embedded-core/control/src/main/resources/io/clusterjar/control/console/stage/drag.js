// The gesture that partitions the network: a line dragged across the stage.
import { centerOf, isOnSideA } from './geometry.js';

/** @import { State } from '../types.js' */
/** @import { Line, Point } from './geometry.js' */
/** @import { Layout } from './layout.js' */

/** A shorter movement is a click. */
const MIN_DRAG_PX = 24;

/**
 * Returns the pointer's position within an element.
 * @param {HTMLElement} element
 * @param {MouseEvent} event
 * @returns {Point}
 */
export function positionIn(element, event) {
  const bounds = element.getBoundingClientRect();
  return { x: event.clientX - bounds.left, y: event.clientY - bounds.top };
}

/**
 * Returns the endpoints on each side of a line. A client that is placed with a node is on that node's side.
 * @param {State} state
 * @param {Layout} layout
 * @param {Line} line
 */
export function sidesOf(state, layout, line) {
  /** @type {{a: string[], b: string[]}} */
  const sides = { a: [], b: [] };
  for (const endpoint of [...state.nodes, ...state.clients.filter(client => client.view)]) {
    const anchor = ('placedWith' in endpoint && endpoint.placedWith) || endpoint.name;
    const box = layout.endpoints.get(anchor) ?? layout.endpoints.get(endpoint.name);
    if (box) sides[isOnSideA(line, centerOf(box)) ? 'a' : 'b'].push(endpoint.name);
  }
  return sides;
}

/**
 * Reports drags and clicks that start on the stage's background. Escape cancels a drag.
 * @param {HTMLElement} stage
 * @param {{preview: (line: Line | null) => void, drop: (line: Line) => void, click: (event: MouseEvent) => void}} on
 */
export function listenForDrags(stage, on) {
  /** @type {Point | null} */
  let from = null;
  const lineTo = (/** @type {MouseEvent} */ event) => {
    const to = positionIn(stage, event);
    return from && Math.hypot(to.x - from.x, to.y - from.y) >= MIN_DRAG_PX ? { from, to } : null;
  };
  const end = () => {
    if (!from) return;
    from = null;
    on.preview(null);
  };
  stage.addEventListener('pointerdown', event => {
    if (event.button !== 0 || (event.target instanceof Element && event.target.closest('button'))) return;
    from = positionIn(stage, event);
    stage.setPointerCapture(event.pointerId);
  });
  stage.addEventListener('pointermove', event => {
    if (from) on.preview(lineTo(event));
  });
  stage.addEventListener('pointerup', event => {
    if (!from) return;
    const line = lineTo(event);
    end();
    if (line) on.drop(line);
    else on.click(event);
  });
  stage.addEventListener('pointercancel', end);
  document.addEventListener('keydown', event => {
    if (event.key === 'Escape') end();
  });
}
