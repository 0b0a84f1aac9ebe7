// The row under the stage: a hint for first-time users, and the legend once they have dismissed it.
import { h, setText } from '../dom.js';

const HINT_KEY = 'clusterjar.hintDismissed';

/** Returns the footer and the function that updates it. */
export function createFooter() {
  const entry = (/** @type {string} */ mark, /** @type {string} */ text) => h('span', { 'data-mark': mark }, text);
  const bus = entry('bus', '');
  const legend = h('div', { id: 'legend' },
    h('p', {}, h('b', {}, 'Nodes'), entry('master', 'master'), entry('replica', 'replica'), entry('paused', 'paused'),
      entry('down', 'down')),
    h('p', {}, h('b', {}, 'Messages'), bus, entry('replication', 'replication'), entry('client', 'client'),
      entry('blocked', 'blocked')),
    h('p', {}, h('b', {}, 'Links'), entry('slow', 'slowed'), entry('cut', 'cut')));
  const dismiss = h('button', { class: 'small' }, 'Got it');
  const help = h('button', { class: 'small' }, 'Help');
  dismiss.addEventListener('click', () => toggle(true, help));
  help.addEventListener('click', () => toggle(false, dismiss));
  const hint = h('div', { id: 'hint' }, h('span', {},
    h('b', {}, 'Drag a line'), ' across the diagram to partition. ',
    h('b', {}, 'Click a node'), ' to inject a fault, start a writer or run commands. ',
    h('b', {}, 'Click a link'), ' to slow it.'), dismiss);
  legend.append(help);

  function render() {
    hint.hidden = localStorage.getItem(HINT_KEY) === 'true';
    legend.hidden = !hint.hidden;
  }

  /**
   * @param {boolean} dismissed
   * @param {HTMLElement} focused
   */
  function toggle(dismissed, focused) {
    localStorage.setItem(HINT_KEY, String(dismissed));
    render();
    focused.focus();
  }

  render();
  const update = (/** @type {import('../types.js').State} */ state) => {
    bus.hidden = state.kind === 'standalone';
    setText(bus, state.kind === 'cluster' ? 'cluster bus' : 'Sentinel');
  };
  return { element: h('div', { id: 'stage-footer' }, hint, legend), update };
}
