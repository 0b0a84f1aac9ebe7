// A client's menu: its writer and the node that it is placed with.
import { actionButton, select } from '../controls.js';
import { h, setText } from '../dom.js';
import { formatCount } from '../format.js';
import { act, currentState } from '../store.js';
import { clientsOnStage } from '../topology.js';
import { closePopover, openPopover } from './popover.js';

const BURST_WRITES = 10;

/** @param {string} name */
export function clientPath(name) {
  return `/v1/clients/${encodeURIComponent(name)}`;
}

/**
 * Starts or stops a client's continuous writer.
 * @param {string} name
 * @param {boolean} writing
 */
export function setWriting(name, writing) {
  return writing ? act('PUT', `${clientPath(name)}/writer`, {}) : act('DELETE', `${clientPath(name)}/writer`);
}

/**
 * @param {string} name
 * @param {HTMLElement} card
 */
export function openClientMenu(name, card) {
  const find = () => {
    const state = currentState();
    return state ? clientsOnStage(state).find(client => client.name === name) : undefined;
  };
  const toggle = actionButton('', () => setWriting(name, !find()?.writing));
  const result = h('p', { class: 'muted', role: 'status' });
  const burst = actionButton(`Write ${BURST_WRITES} keys`, async () => {
    const reply = /** @type {{acknowledged: number, lastError: string | null} | null} */ (
      await act('POST', `${clientPath(name)}/writes`, { count: BURST_WRITES }));
    if (reply) setText(result, `${reply.acknowledged} of ${BURST_WRITES} acknowledged. ${reply.lastError ?? ''}`);
  });
  const nodes = select('Node', currentState()?.nodes.map(node => node.name) ?? [], find()?.placedWith ?? '');
  const move = actionButton('Move', () => act('PUT', clientPath(name), { placeWith: nodes.value }));
  const remove = actionButton('Delete', async () => {
    if (await act('DELETE', clientPath(name))) closePopover();
  }, { class: 'danger', title: 'Stop its writer, and close its connections and ports' });
  const counts = h('p');
  const update = () => {
    const client = find();
    if (!client) return closePopover();
    setText(toggle, client.writing ? 'Stop writing' : 'Start writing');
    setText(counts, `${formatCount(client.acknowledged)} acknowledged, ${formatCount(client.refused)} refused, `
      + `${formatCount(client.unknown)} without a reply, ${formatCount(client.lost)} lost`);
  };
  const controls = find()?.view
    ? [h('div', { class: 'row' }, toggle, burst, remove),
      h('div', { class: 'row' }, 'Place beside', nodes, move), result]
    : [h('p', { class: 'muted' }, 'These clients connect directly, so they reach both sides of a partition. To put '
      + 'an application on one side, connect it to the addresses from "clusterjar client NAME --with NODE".')];
  openPopover({ title: name, anchor: card, update, content: [...controls, counts] });
}
