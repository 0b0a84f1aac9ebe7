// Creates partitions, and the menu that does so without dragging.
import { actionButton, setAvailable } from '../controls.js';
import { h } from '../dom.js';
import { act, currentState } from '../store.js';
import { compareNames } from '../topology.js';
import { closePopover, openPopover } from './popover.js';

/**
 * Partitions two groups of endpoints. Placed clients are not named, so that they keep following their node.
 * @param {string[]} a
 * @param {string[]} b
 */
export function partition(a, b) {
  const placed = new Set(currentState()?.clients.filter(client => client.placedWith).map(client => client.name));
  const [smaller, larger] = [a, b].map(side => side.filter(name => !placed.has(name)).sort(compareNames))
    .sort((x, y) => x.length - y.length);
  return act('POST', '/v1/faults', { kind: 'partition', a: smaller, b: larger });
}

/** @param {HTMLElement} anchor */
export function openPartitionMenu(anchor) {
  const state = currentState();
  if (!state) return;
  const unplaced = state.clients.filter(client => client.view && !client.placedWith);
  const names = [...state.nodes, ...unplaced].map(endpoint => endpoint.name);
  const boxes = names.map(value => h('input', { type: 'checkbox', value }));
  const side = (/** @type {boolean} */ checked) => boxes.filter(box => box.checked === checked).map(box => box.value);
  const submit = actionButton('Partition', async () => {
    if (await partition(side(true), side(false))) closePopover();
  }, { class: 'primary' });
  const update = () => setAvailable(submit, side(true).length > 0 && side(false).length > 0);
  openPopover({
    title: 'Partition the network', anchor, update,
    content: [h('p', { class: 'muted' }, 'Select one side. A client stays with the node that it is placed beside.'),
      h('div', { class: 'choices', onchange: update },
        ...boxes.map(box => h('label', {}, box, h('span', {}, box.value)))),
      h('div', { class: 'row' }, submit)],
  });
}
