// Drawing primitives shared by the stage's two canvases.

/** @import { Curve, Point } from './geometry.js' */
/** @import { Layout } from './layout.js' */
/** @typedef {ReturnType<typeof readPalette>} Palette */

/** Returns the current theme's colors. */
export function readPalette() {
  const style = getComputedStyle(document.documentElement);
  const color = (/** @type {string} */ name) => style.getPropertyValue(`--${name}`);
  return {
    wire: color('wire'), bus: color('bus'), replication: color('replication'), client: color('accent'),
    bad: color('bad'), warn: color('warn'),
  };
}

/**
 * Sizes and clears a canvas, and returns its context in CSS pixels.
 * @param {HTMLCanvasElement} canvas
 * @param {Layout} layout
 */
export function clearCanvas(canvas, layout) {
  const [width, height] = [layout.width, layout.height].map(size => Math.round(size * devicePixelRatio));
  if (canvas.width !== width || canvas.height !== height) Object.assign(canvas, { width, height });
  const context = canvas.getContext('2d');
  if (!context) throw new Error('The browser does not support a 2D canvas');
  context.setTransform(devicePixelRatio, 0, 0, devicePixelRatio, 0, 0);
  context.clearRect(0, 0, layout.width, layout.height);
  context.lineCap = 'round';
  return context;
}

/**
 * Strokes a curve in the context's current style.
 * @param {CanvasRenderingContext2D} context
 * @param {Curve} curve
 */
export function strokeCurve(context, { from, control, to }) {
  context.beginPath();
  context.moveTo(from.x, from.y);
  context.quadraticCurveTo(control.x, control.y, to.x, to.y);
  context.stroke();
}

/**
 * Draws the cross that marks a blocked link or message.
 * @param {CanvasRenderingContext2D} context
 * @param {Point} center
 * @param {number} radius
 * @param {string} color
 */
export function drawCross(context, { x, y }, radius, color) {
  context.strokeStyle = color;
  context.lineWidth = 2;
  context.setLineDash([]);
  context.beginPath();
  context.moveTo(x - radius, y - radius);
  context.lineTo(x + radius, y + radius);
  context.moveTo(x + radius, y - radius);
  context.lineTo(x - radius, y + radius);
  context.stroke();
}
