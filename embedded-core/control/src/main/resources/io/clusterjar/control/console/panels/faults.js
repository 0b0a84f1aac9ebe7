// The active faults, each with a button that heals it, and the buttons that add a fault or a plan.
import { actionButton, menuButton, setAvailable } from '../controls.js';
import { h, keyedList, setAttributes, setProse, setText } from '../dom.js';
import { formatTime } from '../format.js';
import { openFaultMenu } from '../menus/fault.js';
import { openPlanMenu } from '../menus/plan.js';
import { act, currentState, subscribe } from '../store.js';

/** @import { Clock, Fault } from '../types.js' */

/**
 * @typedef {object} ClockFault A freeze or a speed, which the API reports with the clock.
 * @property {string} description
 * @property {Partial<Clock>} undo the change of the clock that ends it
 */

/** @param {HTMLElement} panel */
export function mountFaults(panel) {
  const heading = h('h2', {}, 'Faults');
  const healAll = actionButton('Heal all', () => act('DELETE', '/v1/faults'),
    { class: 'small', title: 'Heal all faults except freeze and speed' });
  const empty = h('p', { class: 'empty' }, 'No active faults.');
  const [list, clockList] = [h('ul', { id: 'faults' }), h('ul', { id: 'clock-faults' })];
  const render = keyedList(list, (/** @type {Fault} */ fault) => fault.id, faultRow);
  const renderClock = keyedList(clockList, (/** @type {ClockFault} */ fault) => fault.description, clockFaultRow);
  panel.tabIndex = -1;
  const inject = menuButton('Inject…', openFaultMenu, 'Inject any kind of fault');
  const plan = menuButton('Plan…', openPlanMenu, 'Start a fault plan');
  panel.append(h('div', { class: 'panel-head' }, heading, inject, plan, healAll),
    h('div', { class: 'panel-body' }, empty, list, clockList));
  subscribe(({ faults, clock }) => {
    const clockFaults = faultsOf(clock);
    const count = faults.length + clockFaults.length;
    setText(heading, count > 0 ? `Faults ${count}` : 'Faults');
    setAvailable(healAll, faults.length > 0);
    empty.hidden = count > 0;
    render(faults);
    renderClock(clockFaults);
  });
}

/**
 * @param {Clock} clock
 * @returns {ClockFault[]}
 */
function faultsOf({ frozen, speed }) {
  return [
    ...frozen ? [{ description: 'freeze', undo: { frozen: false } }] : [],
    ...speed === 1 ? [] : [{ description: `speed factor=${speed}`, undo: { speed: 1 } }],
  ];
}

/** @param {ClockFault} fault */
function clockFaultRow({ description, undo }) {
  const element = h('li', { 'data-level': 'note' }, h('span', {}, description),
    actionButton('Undo', () => act('PUT', '/v1/clock', undo),
      { 'class': 'small', 'aria-label': `Undo ${description}` }));
  return { element, update() { /* The description is the key. */ } };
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
