// The header: the deployment's name and health, the clock, reset and the theme.
import { deployment } from '../api.js';
import { actionButton, select } from '../controls.js';
import { h, setAttributes, setText } from '../dom.js';
import { formatTime, plural } from '../format.js';
import { closePopover, openPopover } from '../menus/popover.js';
import { act, currentState, subscribe } from '../store.js';
import { toggleTheme } from '../theme.js';
import { groupsOf, mastersOf, networkFaults, rivalMasters, slotRanges } from '../topology.js';

/** @import { State } from '../types.js' */

const STEPS = ['100ms', '1s', '5s', '30s'];
const SPEEDS = ['0.25', '0.5', '1', '2', '5', '10'];
/** The entry that the speed list shows while the clock is frozen. */
const FROZEN = 'frozen';

/** @param {HTMLElement} header */
export function mountHeader(header) {
  const summary = h('span', { id: 'summary' });
  const health = h('span', { id: 'health', role: 'status' });
  const reset = h('button', {
    'class': 'needs-server', 'aria-haspopup': 'dialog',
    'title': 'Heal all faults and restore the initial topology and data',
  }, 'Reset');
  reset.addEventListener('click', () => confirmReset(reset));
  header.append(h('img', { src: 'icon.svg', alt: '', width: 22, height: 22 }), h('h1', {}, 'clusterjar'),
    health, summary, clockControls(), reset,
    h('button', { onclick: toggleTheme, title: 'Switch between light and dark' }, 'Theme'));
  subscribe(state => {
    const [text, level] = healthOf(state);
    setText(health, text);
    setAttributes(health, { 'data-level': level });
    setText(summary, [deployment() === 'demo' && 'demo', state.kind, plural(state.nodes.length, 'node'), state.version]
      .filter(Boolean).join(' · '));
  });
}

/** @param {HTMLElement} anchor */
function confirmReset(anchor) {
  openPopover({
    title: 'Reset the deployment?', anchor,
    content: [
      h('p', {}, 'This erases the recorded actions, the timeline and all keys. To keep the actions or the timeline, '
        + 'download them first.'),
      h('div', { class: 'row' },
        actionButton('Erase and reset', () => act('POST', '/v1/reset', {}), { class: 'primary' }),
        h('button', { onclick: closePopover }, 'Cancel')),
    ],
  });
}

/**
 * @param {State} state
 * @returns {[string, 'good' | 'warn' | 'bad']}
 */
function healthOf(state) {
  if (rivalMasters(state).size > 0) return ['split brain', 'bad'];
  const masterless = state.kind === 'cluster'
    ? slotRanges(state).some(range => range.owners.length === 0)
    : groupsOf(state).some(group => group.hue !== null && mastersOf(group.nodes).length === 0);
  if (masterless) return ['master missing', 'bad'];
  if (state.kind === 'cluster' && state.nodes.some(node => node.clusterOk === false)) {
    return [state.nodes.some(node => node.clusterOk) ? 'partly down' : 'cluster down', 'bad'];
  }
  if (networkFaults(state).some(fault => fault.cuts)) return ['partitioned', 'warn'];
  const impaired = state.nodes.some(node => node.state !== 'running' || node.suspects?.length
    || node.seesFailed?.length || (node.role === 'replica' && node.linkUp === false));
  if (impaired) return ['degraded', 'warn'];
  return state.converged === false ? ['converging', 'warn'] : ['healthy', 'good'];
}

function clockControls() {
  const time = h('time', { title: 'Cluster time' });
  const freeze = actionButton('Freeze', () => act('PUT', '/v1/clock', { frozen: !currentState()?.clock.frozen }));
  const stepSize = select('Step size', STEPS, '1s');
  const step = actionButton('Step', () => act('POST', '/v1/clock/advance', { duration: stepSize.value }),
    { title: 'Advance the clock by the step size' });
  const speed = select('Clock speed', SPEEDS, '1', value => `${value}× speed`);
  let pendingChanges = 0;
  /** @type {string | null} */
  let shownSpeed = null;
  speed.addEventListener('change', async () => {
    pendingChanges++;
    const change = { speed: Number(speed.value) };
    await act('PUT', '/v1/clock', currentState()?.clock.frozen ? { ...change, frozen: false } : change);
    pendingChanges--;
    shownSpeed = null;
  });
  subscribe(({ clock }) => {
    setText(time, formatTime(clock.timeMs));
    setAttributes(time, { 'data-frozen': clock.frozen });
    setText(freeze, clock.frozen ? 'Unfreeze' : 'Freeze');
    setAttributes(freeze, { 'data-frozen': clock.frozen });
    const current = clock.frozen ? FROZEN : String(clock.speed);
    // Assigning the value on every poll would undo the user's choice while the list is open.
    if (pendingChanges > 0 || current === shownSpeed) return;
    shownSpeed = current;
    speed.options[SPEEDS.length]?.remove();
    if (clock.frozen) speed.append(h('option', { value: FROZEN }, FROZEN));
    else if (!SPEEDS.includes(shownSpeed)) speed.append(h('option', { value: shownSpeed }, `${shownSpeed}× speed`));
    speed.value = shownSpeed;
  });
  return h('div', { 'id': 'clock', 'class': 'needs-server', 'role': 'group', 'aria-label': 'Clock' },
    time, freeze, h('span', { class: 'joined' }, step, stepSize), speed);
}
