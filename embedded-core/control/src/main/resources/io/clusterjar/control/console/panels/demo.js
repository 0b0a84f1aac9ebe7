import { h } from '../dom.js';

/** @param {HTMLElement} panel */
export function mountDemo(panel) {
  panel.append(h('div', { class: 'panel-head' }, h('h2', {}, 'Guided demos')));
}
