// The active faults, each with a button that heals it, and the buttons that add a fault or a plan.
import { actionButton, menuButton, setAvailable } from '../controls.js';
import { h, keyedList, setAttributes, setProse, setText } from '../dom.js';
import { formatTime } from '../format.js';
import { openFaultMenu } from '../menus/fault.js';
import { openPlanMenu } from '../menus/plan.js';
import { act, currentState, subscribe } from '../store.js';

/** @import { Fault } from '../types.js' */

/** @param {HTMLElement} panel */
export function mountFaults(panel) {
  const heading = h('h2', {}, 'Faults');
  const healAll = actionButton('Heal all', () => act('DELETE', '/v1/faults'), { class: 'small' });
  const empty = h('p', { class: 'empty' }, 'No active faults.');
  const list = h('ul', { id: 'faults' });
  const render = keyedList(list, (/** @type {Fault} */ fault) => fault.id, faultRow);
  panel.tabIndex = -1;
  const inject = menuButton('Inject…', openFaultMenu, 'Inject any kind of fault');
  const plan = menuButton('Plan…', openPlanMenu, 'Start a fault plan');
  panel.append(h('div', { class: 'panel-head' }, heading, inject, plan, healAll),
    h('div', { class: 'panel-body' }, empty, list));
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
    const isDown = (/** @type {string} */ name) =>
      currentState()?.nodes.some(node => node.name === name && node.state === 'down');
    const severe = fault.linkEffect === 'blocks' || (fault.planes.length === 0 && fault.a.some(isDown));
    setAttributes(element, { 'data-level': severe ? 'bad' : 'warn' });
  };
  return { element, update };
}
