// Form controls shared by the panels and menus.
import { h, setAttributes } from './dom.js';

/**
 * Creates a button that ignores clicks while it is unavailable or its action is running. It uses `aria-disabled`,
 * because a disabled button would lose the keyboard focus.
 * @param {string} label
 * @param {() => unknown} action
 * @param {import('./dom.js').Attributes} [attributes]
 */
export function actionButton(label, action, attributes = {}) {
  const button = h('button', { type: 'button', ...attributes }, label);
  button.addEventListener('click', async () => {
    if (button.ariaDisabled === 'true' || button.ariaBusy === 'true') return;
    setAttributes(button, { 'aria-busy': true });
    try {
      await action();
    } finally {
      setAttributes(button, { 'aria-busy': null });
    }
  });
  return button;
}

/**
 * Ignores the further clicks of a double click if they hit another button or label than the first. The first click may
 * have removed a row from a list, or turned Freeze into Unfreeze.
 */
export function initDoubleClickGuard() {
  /** @type {Element | null} */
  let first = null;
  let label = '';
  document.addEventListener('click', event => {
    const button = event.target instanceof Element ? event.target.closest('button') : null;
    if (event.detail === 1) [first, label] = [button, button?.textContent ?? ''];
    if (event.detail <= 1 || !button || (button === first && button.textContent === label)) return;
    event.preventDefault();
    event.stopPropagation();
  }, { capture: true });
}

/**
 * Creates a small button that opens a menu beside itself.
 * @param {string} label
 * @param {(anchor: HTMLElement) => void} open
 * @param {string} title
 */
export function menuButton(label, open, title) {
  const button = h('button', { 'class': 'small', 'aria-haspopup': 'dialog', title }, label);
  button.addEventListener('click', () => open(button));
  return button;
}

/**
 * @param {HTMLElement} button
 * @param {boolean} available
 */
export function setAvailable(button, available) {
  setAttributes(button, { 'aria-disabled': !available });
}

/**
 * @param {string} name the accessible name
 * @param {string[]} values
 * @param {string} selected
 * @param {(value: string) => string} [labelOf]
 */
export function select(name, values, selected, labelOf = value => value) {
  return h('select', { 'aria-label': name },
    ...values.map(value => h('option', { value, selected: value === selected }, labelOf(value))));
}
