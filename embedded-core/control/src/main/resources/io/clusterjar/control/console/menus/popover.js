// The non-modal dialog beside a node, client, link or button. At most one is open.
import { byId, h, setAttributes } from '../dom.js';
import { currentState, subscribe } from '../store.js';

/** @import { State } from '../types.js' */

/**
 * @typedef {object} Popover
 * @property {string} title
 * @property {HTMLElement | DOMRect} anchor an element gets the focus back when the popover closes
 * @property {import('../dom.js').Child[]} content
 * @property {HTMLElement} [subtitle]
 * @property {(state: State) => void} [update] called on opening and after every poll
 */

const GAP_PX = 10;

/** @type {(Popover & {element: HTMLElement}) | null} */
let open = null;

/** Closes the popover on Escape, on a click outside it, and when the deployment is replaced. */
export function initPopovers() {
  subscribe((state, replaced) => replaced ? closePopover() : open?.update?.(state));
  document.addEventListener('keydown', event => {
    if (event.key === 'Escape') closePopover();
  });
  document.addEventListener('pointerdown', event => {
    if (event.target instanceof Element && !event.target.closest('#popover, #notices')) closePopover();
  });
}

/** @param {Popover} popover */
export function openPopover(popover) {
  closePopover();
  const element = h('div', { 'id': 'popover', 'role': 'dialog', 'aria-label': popover.title, 'tabindex': -1 },
    h('div', { class: 'popover-head' }, h('h2', {}, popover.title), popover.subtitle), ...popover.content,
    h('button', { 'class': 'close', 'aria-label': 'Close', 'onclick': closePopover }, '✕'));
  open = { ...popover, element };
  document.body.append(element);
  const state = currentState();
  if (state) popover.update?.(state);
  const { anchor } = popover;
  if (anchor instanceof HTMLElement) setAttributes(anchor, { 'aria-expanded': true });
  const bounds = anchor instanceof HTMLElement ? anchor.getBoundingClientRect() : anchor;
  const observer = new ResizeObserver(() => element.isConnected ? position(element, bounds) : observer.disconnect());
  observer.observe(element);
  position(element, bounds);
  element.focus();
}

export function closePopover() {
  if (!open) return;
  const { element, anchor } = open;
  open = null;
  const hadFocus = element.contains(document.activeElement);
  element.remove();
  if (!(anchor instanceof HTMLElement)) return;
  setAttributes(anchor, { 'aria-expanded': null });
  if (hadFocus) anchor.focus();
}

/**
 * Places the popover beside the anchor and within the window. It covers the sidebar only if there is no other room.
 * @param {HTMLElement} element
 * @param {DOMRect} anchor
 */
function position(element, anchor) {
  const fitsLeft = anchor.left >= element.offsetWidth + 2 * GAP_PX;
  const width = document.documentElement.clientWidth;
  const limit = (fitsLeft && byId('side').offsetLeft) || width - GAP_PX;
  const fitsRight = anchor.right + GAP_PX + element.offsetWidth <= limit;
  const left = fitsRight ? anchor.right + GAP_PX : anchor.left - element.offsetWidth - GAP_PX;
  const top = Math.min(anchor.top, innerHeight - element.offsetHeight - GAP_PX);
  element.style.setProperty('--left', `${Math.max(GAP_PX, left)}px`);
  element.style.setProperty('--top', `${Math.max(GAP_PX, top)}px`);
}
