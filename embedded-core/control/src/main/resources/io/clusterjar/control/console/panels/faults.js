// The active faults, each with a button that heals it.
import { actionButton, setAvailable } from '../controls.js';
import { h, keyedList, setAttributes, setProse, setText } from '../dom.js';
import { formatTime } from '../format.js';
import { act, subscribe } from '../store.js';

/** @import { Fault } from '../types.js' */

const SEVERE_KINDS = new Set(['partition', 'isolate', 'cut', 'crash']);

/** @param {HTMLElement} panel */
export function mountFaults(panel) {
  const heading = h('h2', {}, 'Faults');
  const healAll = actionButton('Heal all', () => act('DELETE', '/v1/faults'), { class: 'small' });
  const empty = h('p', { class: 'empty' }, 'No active faults.');
  const list = h('ul', { id: 'faults' });
  const render = keyedList(list, (/** @type {Fault} */ fault) => fault.id, faultRow);
  panel.tabIndex = -1;
  panel.append(h('div', { class: 'panel-head' }, heading, healAll), h('div', { class: 'panel-body' }, empty, list));
  subscribe(({ faults }) => {
    setText(heading, faults.length > 0 ? `Faults ${faults.length}` : 'Faults');
    setAvailable(healAll, faults.length > 0);
    empty.hidden = faults.length > 0;
    render(faults);
  });
}

/** @param {Fault} first */
function faultRow(first) {
  const [description, since] = [h('span'), h('time', { title: 'Injected at' })];
  const heal = actionButton('Heal', () => act('DELETE', `/v1/faults/${first.id}`), { class: 'small' });
  const element = h('li', {}, since, description, heal);
  const update = (/** @type {Fault} */ fault) => {
    setProse(description, fault.description);
    setText(since, formatTime(fault.sinceMs));
    setAttributes(description, { title: fault.description });
    setAttributes(heal, { 'aria-label': `Heal ${fault.description}` });
    setAttributes(element, { 'data-level': SEVERE_KINDS.has(fault.kind) ? 'bad' : 'warn' });
  };
  return { element, update };
}
