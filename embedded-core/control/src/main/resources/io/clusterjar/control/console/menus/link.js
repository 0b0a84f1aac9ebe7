// A link's menu: adds latency to it, cuts it, or opens the form for other faults.
import { actionButton, select } from '../controls.js';
import { h } from '../dom.js';
import { act, currentState } from '../store.js';
import { endpointsOf } from '../topology.js';
import { openFaultMenu } from './fault.js';
import { closePopover, openPopover } from './popover.js';

const LATENCIES = ['50ms', '200ms', '1s', '5s'];
const ALL_PEERS = '';

/**
 * @param {string} from
 * @param {string | null} to null selects all links of `from`
 * @param {HTMLElement | DOMRect} anchor
 */
export function openLinkMenu(from, to, anchor) {
  const state = currentState();
  const peers = state ? endpointsOf(state).filter(name => name !== from) : [];
  const peer = select('Other end', [ALL_PEERS, ...peers], to ?? ALL_PEERS, name => name || 'all endpoints');
  const inject = async (/** @type {object} */ fault) => {
    const ends = peer.value === ALL_PEERS ? { a: [from] } : { a: [from], b: [peer.value] };
    if (await act('POST', '/v1/faults', { ...fault, ...ends })) closePopover();
  };
  const presets = LATENCIES.map(latency => actionButton(latency, () => inject({ kind: 'latency', latency })));
  const cut = actionButton('Cut link', () => inject({ kind: peer.value === ALL_PEERS ? 'isolate' : 'partition' }),
    { class: 'danger' });
  const other = actionButton('Other fault…', () => openFaultMenu(anchor, [from, peer.value]));
  openPopover({
    title: 'Slow a link', anchor,
    content: [h('div', { class: 'row' }, h('b', {}, from), '↔', peer),
      h('div', { 'class': 'button-grid', 'role': 'group', 'aria-label': 'Latency' }, ...presets),
      h('div', { class: 'row' }, cut, other)],
  });
}
