// Error notices at the bottom of the page.
import { byId, h } from './dom.js';

const MAX_NOTICES = 3;
const VISIBLE_MS = 12_000;

/**
 * Shows an error until the user dismisses it or it expires.
 * @param {string} message
 */
export function showNotice(message) {
  const notices = byId('notices');
  /** @type {HTMLElement} */
  const notice = h('div', { class: 'notice' }, h('span', {}, message),
    h('button', { class: 'small', onclick: () => notice.remove() }, 'Dismiss'));
  for (const earlier of [...notices.children]) {
    if (earlier.textContent === notice.textContent) earlier.remove();
  }
  notices.append(notice);
  if (notices.children.length > MAX_NOTICES) notices.firstElementChild?.remove();
  setTimeout(() => notice.remove(), VISIBLE_MS);
}
