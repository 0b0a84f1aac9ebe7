// Draws links and partition lines. This canvas changes with the state or the pointer, not with every frame.
import { clearCanvas, drawCross, strokeCurve } from './canvas.js';
import { pointOn, spanOf } from './geometry.js';

/** @import { Palette } from './canvas.js' */
/** @import { Line } from './geometry.js' */
/** @import { Layout } from './layout.js' */
/** @import { Network, Wire } from './network.js' */

/** With more links than this, idle bus links are drawn fainter. */
const DENSE_MESH_WIRES = 30;
const ARROWHEAD_PX = 11;

/**
 * @param {HTMLCanvasElement} canvas
 * @param {Layout} layout
 * @param {Network} network
 * @param {Palette} palette
 * @param {{endpoint: string | null, wire: Wire | null, dragged: Line | null}} pointer
 */
export function drawWires(canvas, layout, network, palette, pointer) {
  const context = clearCanvas(canvas, layout);
  const meshAlpha = network.wires.length > DENSE_MESH_WIRES ? 0.5 : 0.85;
  const reach = 2 * (layout.width + layout.height);
  for (const line of network.partitions) drawPartition(context, line, reach, palette.bad);
  for (const wire of network.wires.toReversed()) {
    const hovered = wire.from === pointer.wire?.from && wire.to === pointer.wire.to;
    const attached = wire.from === pointer.endpoint || wire.to === pointer.endpoint;
    const normal = wire.plane === 'bus' && !attached && !hovered ? palette.wire : palette[wire.plane];
    context.strokeStyle = wire.cutAt !== null ? palette.bad : wire.degraded ? palette.warn : normal;
    context.lineWidth = hovered ? 3.5 : wire.plane === 'replication' || wire.degraded ? 2.25 : 1.1;
    context.globalAlpha = hovered ? 1 : wire.idle || wire.cutAt !== null ? 0.5
      : normal === palette.wire ? meshAlpha : 0.85;
    context.setLineDash(wire.idle || wire.cutAt !== null ? [3, 5] : []);
    strokeCurve(context, wire.curve);
    if (wire.plane === 'replication' && spanOf(wire.curve) >= ARROWHEAD_PX) drawArrowhead(context, wire);
    context.globalAlpha = 1;
    if (wire.cutAt !== null) drawCross(context, pointOn(wire.curve, wire.cutAt), 3.5, palette.bad);
  }
  if (pointer.dragged) drawPartition(context, pointer.dragged, reach, palette.client);
}

/**
 * Draws an arrowhead at the replica's end.
 * @param {CanvasRenderingContext2D} context
 * @param {Wire} wire
 */
function drawArrowhead(context, { curve: { control, to } }) {
  const angle = Math.atan2(to.y - control.y, to.x - control.x);
  context.fillStyle = context.strokeStyle;
  context.beginPath();
  context.moveTo(to.x, to.y);
  for (const side of [-0.42, 0.42]) {
    context.lineTo(to.x - ARROWHEAD_PX * Math.cos(angle + side), to.y - ARROWHEAD_PX * Math.sin(angle + side));
  }
  context.fill();
}

/**
 * Draws a line across the whole stage and tints its side A.
 * @param {CanvasRenderingContext2D} context
 * @param {Line} line
 * @param {number} reach
 * @param {string} color
 */
function drawPartition(context, { from, to }, reach, color) {
  context.save();
  context.translate(from.x, from.y);
  context.rotate(Math.atan2(to.y - from.y, to.x - from.x));
  context.fillStyle = context.strokeStyle = color;
  context.globalAlpha = 0.07;
  context.fillRect(-reach, 0, 2 * reach, reach);
  context.globalAlpha = 0.9;
  context.lineWidth = 2;
  context.setLineDash([9, 7]);
  context.beginPath();
  context.moveTo(-reach, 0);
  context.lineTo(reach, 0);
  context.stroke();
  context.restore();
}
