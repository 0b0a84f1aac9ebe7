// Animates messages on the links. Each increase of a link's counters starts a dot; a blocked one stops at the cut.
import { clearCanvas, drawCross, strokeCurve } from './canvas.js';
import { pointOn, spanOf } from './geometry.js';

/** @import { Link } from '../types.js' */
/** @import { Palette } from './canvas.js' */
/** @import { Layout } from './layout.js' */
/** @import { Network, Wire } from './network.js' */
/** @typedef {{wire: Wire, startMs: number, travelMs: number, blocked: boolean}} Dot */

const MAX_DOTS = 90;
const MAX_DOTS_PER_LINK = 2;
const TRAVEL_MS = 750;
const DEGRADED_TRAVEL_MS = 2200;
/** A shorter link gets fewer dots and less time, so that they do not pile up. */
const SHORT_LINK_PX = 130;
/** How long a blocked message remains visible where it stopped. */
const STOPPED_MS = 450;
/** Dots of one poll start at different times within this period. */
const SPREAD_MS = 250;

const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');

/** @param {HTMLCanvasElement} canvas */
export function createTraffic(canvas) {
  /** @type {Map<string, Link>} */
  let previous = new Map();
  /** @type {Dot[]} */
  let dots = [];
  /** @type {{layout: Layout, palette: Palette} | null} */
  let view = null;
  let frame = 0;

  function draw() {
    frame = 0;
    if (!view) return;
    const nowMs = performance.now();
    const context = clearCanvas(canvas, view.layout);
    dots = dots.filter(dot => nowMs < dot.startMs + dot.travelMs + (dot.blocked ? STOPPED_MS : 0));
    for (const dot of dots) drawDot(context, dot, nowMs, view.palette, view.layout.arrangement === 'grid' ? 2.2 : 3.2);
    if (dots.length > 0 && !reducedMotion.matches) frame = requestAnimationFrame(draw);
  }

  /**
   * Starts dots for the messages since the previous call.
   * @param {Link[]} links
   * @param {Network} network
   * @param {Layout} layout
   * @param {Palette} palette
   * @param {boolean} replaced
   */
  return function update(links, network, layout, palette, replaced) {
    view = { layout, palette };
    if (replaced || reducedMotion.matches) dots = [];
    const current = new Map(links.map(link => [`${link.plane}\n${link.from}\n${link.to}`, link]));
    const changes = replaced ? [] : [...current].flatMap(([key, link]) => {
      const blocked = link.blocked - (previous.get(key)?.blocked ?? 0);
      const count = blocked > 0 ? blocked : link.messages - (previous.get(key)?.messages ?? 0);
      return count > 0 ? [{ link, count, blocked: blocked > 0, order: Math.random() - (blocked > 0 ? 1 : 0) }] : [];
    });
    previous = current;
    // If there are too many, blocked messages come first and the others are sampled.
    for (const { link, count, blocked } of changes.sort((x, y) => x.order - y.order)) {
      if (dots.length >= MAX_DOTS) break;
      const wire = network.wireBetween(link.from, link.to, link.plane);
      if (!wire) continue;
      const scale = Math.min(1, spanOf(wire.curve) / SHORT_LINK_PX);
      const travelMs = (wire.degraded ? DEGRADED_TRAVEL_MS : TRAVEL_MS) * scale * (blocked ? wire.cutAt ?? 0.5 : 1);
      for (let i = 0; i < Math.min(count, scale < 1 ? 1 : MAX_DOTS_PER_LINK); i++) {
        dots.push({ wire, blocked, travelMs, startMs: performance.now() + Math.random() * SPREAD_MS });
      }
    }
    frame ||= requestAnimationFrame(draw);
  };
}

/**
 * Draws a dot with a short trail. With reduced motion the dot stays in one place until the next poll.
 * @param {CanvasRenderingContext2D} context
 * @param {Dot} dot
 * @param {number} nowMs
 * @param {Palette} palette
 * @param {number} radius
 */
function drawDot(context, { wire, startMs, travelMs, blocked }, nowMs, palette, radius) {
  const end = blocked ? wire.cutAt ?? 0.5 : 1;
  const progress = reducedMotion.matches ? (blocked ? 1 : 0.3) : (nowMs - startMs) / travelMs;
  if (progress < 0) return;
  if (progress >= 1) {
    const faded = reducedMotion.matches ? 0 : (nowMs - startMs - travelMs) / STOPPED_MS;
    context.globalAlpha = Math.max(0, 1 - faded);
    drawCross(context, pointOn(wire.curve, end), radius + 1 + 3 * faded, palette.bad);
    return;
  }
  context.fillStyle = blocked ? palette.bad : palette[wire.plane];
  if (wire.plane === 'client') {
    // A client has no permanent line to most nodes, so the path is drawn while a message uses it.
    Object.assign(context, { strokeStyle: context.fillStyle, lineWidth: 1, globalAlpha: 0.08 });
    strokeCurve(context, wire.curve);
  }
  const step = 1.4 * radius / spanOf(wire.curve);
  for (const [i, alpha] of [1, 0.4, 0.18].entries()) {
    const { x, y } = pointOn(wire.curve, Math.max(0, progress * end - i * step));
    context.globalAlpha = alpha;
    context.beginPath();
    context.arc(x, y, radius * (1 - 0.2 * i), 0, 2 * Math.PI);
    context.fill();
  }
}
