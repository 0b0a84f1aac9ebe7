// DOM helpers. Strings always become text nodes, so data from the server is never parsed as markup.

/** @typedef {Node | string | null | undefined | false} Child */
/** @typedef {Record<string, string | number | boolean | null | undefined | ((event: never) => unknown)>} Attributes */

/**
 * Creates an element. An attribute whose value is a function, such as `onclick`, becomes an event listener.
 * @template {keyof HTMLElementTagNameMap} K
 * @param {K} tag
 * @param {Attributes} [attributes]
 * @param {...Child} children
 * @returns {HTMLElementTagNameMap[K]}
 */
export function h(tag, attributes = {}, ...children) {
  const element = document.createElement(tag);
  setAttributes(element, attributes);
  element.append(...children.filter(child => typeof child === 'string' || child instanceof Node));
  return element;
}

/**
 * Sets the attributes that differ. Null, undefined and false remove one; `aria-*` booleans become "true" or "false".
 * @param {Element} element
 * @param {Attributes} attributes
 */
export function setAttributes(element, attributes) {
  for (const [name, given] of Object.entries(attributes)) {
    const value = typeof given === 'boolean' && name.startsWith('aria-') ? String(given) : given;
    if (typeof value === 'function') {
      element.addEventListener(name.slice('on'.length), /** @type {EventListener} */ (value));
    } else if (value === null || value === undefined || value === false) {
      element.removeAttribute(name);
    } else {
      const text = value === true ? '' : String(value);
      if (element.getAttribute(name) !== text) element.setAttribute(name, text);
    }
  }
}

/**
 * Sets an element's text if it differs, which preserves the user's selection.
 * @param {Element} element
 * @param {string} text
 */
export function setText(element, text) {
  if (element.textContent !== text) element.textContent = text;
}

/**
 * Splits text so that a line does not wrap inside a name such as node-12.
 * @param {string} text
 * @returns {(Node | string)[]}
 */
export function keepNames(text) {
  return text.split(/(\b\w{1,16}(?:-\w{1,16}){1,2}\b,?)/)
    .flatMap(/** @returns {(Node | string)[]} */ (part, i) => i % 2 === 0
      ? [part] : [h('span', { class: 'word' }, part), ...part.endsWith(',') ? [h('wbr')] : []]);
}

/**
 * Like `setText`, for text that wraps and contains names.
 * @param {Element} element
 * @param {string} text
 */
export function setProse(element, text) {
  if (element.textContent !== text) element.replaceChildren(...keepNames(text));
}

/**
 * Returns the element of index.html with this ID.
 * @param {string} id
 */
export function byId(id) {
  const element = document.getElementById(id);
  if (!element) throw new Error(`index.html has no element with id=${id}`);
  return element;
}

/**
 * Returns a function that renders items as the children of `parent`. An item keeps its element, and therefore the
 * keyboard focus, for as long as its key is present.
 * @template T
 * @param {HTMLElement} parent
 * @param {(item: T) => string | number} keyOf
 * @param {(item: T) => {element: HTMLElement, update: (item: T) => void}} create
 * @returns {(items: T[]) => void}
 */
export function keyedList(parent, keyOf, create) {
  /** @type {Map<string | number, ReturnType<typeof create>>} */
  const rows = new Map();
  return items => {
    const focused = document.activeElement;
    const hadFocus = parent.contains(focused);
    const keys = new Set(items.map(keyOf));
    for (const [key, row] of rows) {
      if (keys.has(key)) continue;
      row.element.remove();
      rows.delete(key);
    }
    let next = parent.firstElementChild;
    for (const item of items) {
      const row = rows.get(keyOf(item)) ?? create(item);
      rows.set(keyOf(item), row);
      row.update(item);
      if (row.element === next) next = next.nextElementSibling;
      else parent.insertBefore(row.element, next);
    }
    if (hadFocus && document.activeElement !== focused) {
      // Moving an element drops its focus. If it was removed, the focus goes to the nearest focusable container.
      const target = focused?.isConnected ? focused : parent.closest('[tabindex]');
      if (target instanceof HTMLElement) target.focus({ preventScroll: true });
    }
  };
}
