// The table of clients with their write counts, and the list of lost writes.
import { actionButton } from '../controls.js';
import { h, keepNames, keyedList, setAttributes, setText } from '../dom.js';
import { formatCount, formatTime, plural } from '../format.js';
import { setWriting } from '../menus/client.js';
import { act, subscribe } from '../store.js';

/** @import { Client, LostWrite } from '../types.js' */

const MAX_LISTED_WRITES = 500;
const MAX_FINDINGS = 3;
const ORIGIN_LABELS = { view: '', deleted: 'deleted', commands: 'prompt', direct: '' };

/** @param {HTMLElement} panel */
export function mountClients(panel) {
  const lost = actionButton('', showLostWrites, { 'id': 'lost-writes', 'class': 'small', 'aria-haspopup': 'dialog' });
  lost.hidden = true;
  const empty = h('p', { class: 'empty' }, 'Click a node and add a writer beside it.');
  const unrecorded = h('p', { class: 'empty', hidden: true }, 'Requests are not recorded, so writes are not counted.');
  const body = h('tbody');
  const table = h('table', { id: 'clients', hidden: true }, h('thead', {}, h('tr', {},
    column('Name'), column('Acked', 'Acknowledged writes'), column('Refused', 'Writes that got an error reply'),
    column('No reply', 'Writes that got no reply or could not be sent'),
    column('Lost', 'Acknowledged writes that the current master does not have'),
    h('th', { scope: 'col' }, h('span', { class: 'visually-hidden' }, 'Writer')))), body);
  const render = keyedList(body, (/** @type {Client} */ client) => client.name, clientRow);
  panel.tabIndex = -1;
  panel.append(h('div', { class: 'panel-head' }, h('h2', {}, 'Clients'), lost),
    h('div', { class: 'panel-body' }, unrecorded, empty, table));
  subscribe(({ clients, lostWrites, recording }) => {
    unrecorded.hidden = recording;
    setText(lost, plural(lostWrites, 'lost write'));
    lost.hidden = lostWrites === 0;
    empty.hidden = clients.length > 0;
    table.hidden = clients.length === 0;
    render(clients);
  });
}

/**
 * @param {string} text
 * @param {string} [title]
 */
function column(text, title) {
  return h('th', { scope: 'col', title }, text);
}

/** @param {Client} first */
function clientRow(first) {
  let writing = first.writing;
  const place = h('small');
  const name = h('th', { scope: 'row' }, first.name, place);
  const cells = /** @type {const} */ (['acknowledged', 'refused', 'unknown', 'lost'])
    .map(field => ({ field, cell: h('td', { class: field }) }));
  const toggle = actionButton('', () => setWriting(first.name, !writing), { class: 'small' });
  const element = h('tr', {}, name, ...cells.map(({ cell }) => cell), h('td', {}, toggle));
  const update = (/** @type {Client} */ client) => {
    writing = client.writing;
    toggle.hidden = !client.view;
    setText(place, client.placedWith ?? ORIGIN_LABELS[client.origin]);
    setAttributes(name, { title: client.placedWith ? `${client.name}, beside ${client.placedWith}` : client.name });
    for (const { field, cell } of cells) {
      setText(cell, formatCount(client[field]));
      setAttributes(cell, { 'data-zero': client[field] === 0 });
    }
    setText(toggle, writing ? 'Stop' : 'Start');
    setAttributes(toggle, { 'aria-label': `${toggle.textContent} ${client.name}` });
  };
  return { element, update };
}

async function showLostWrites() {
  const report = /** @type {{complete: boolean, count: number, writes: LostWrite[]} | null} */ (
    await act('GET', '/v1/lost-writes'));
  if (!report) return;
  const writes = report.writes.slice(0, MAX_LISTED_WRITES);
  const findings = [...new Map(writes.map(write => [findingOf(write), write]))]
    .sort(([, x], [, y]) => Number(x.permitted) - Number(y.permitted)).slice(0, MAX_FINDINGS);
  const dialog = h('dialog', { 'id': 'lost-dialog', 'aria-label': 'Lost writes' },
    h('form', { method: 'dialog' }, h('h2', {}, `${plural(report.count, 'acknowledged write')} lost`),
      h('button', {}, 'Close')),
    ...findings.map(([text, write]) => h('p', {}, verdictOf(write), ' ', ...keepNames(text))),
    writes.length < report.count && h('p', { class: 'muted' }, `Showing the first ${writes.length}.`),
    !report.complete && h('p', { class: 'muted' }, 'Tracking is incomplete, so more writes may have been lost.'),
    h('div', { 'class': 'scroll', 'tabindex': 0, 'role': 'group', 'aria-label': 'List of lost writes' }, h('table', {},
      h('thead', {}, h('tr', {},
        ...['Request', 'Guarantees', 'Client', 'Node', 'Acknowledged', 'Lost', 'Cause'].map(text => column(text)))),
      h('tbody', {}, ...writes.map(write => h('tr', {},
        h('td', {}, h('code', {}, write.request)), h('td', { title: write.explanation }, verdictOf(write)),
        h('td', {}, write.client), h('td', {}, write.node),
        h('td', {}, formatTime(write.acknowledgedAtMs)), h('td', {}, formatTime(write.discardedAtMs)),
        h('td', { title: write.reason }, write.cause)))))));
  dialog.addEventListener('close', () => dialog.remove());
  document.body.append(dialog);
  dialog.showModal();
}

/** @param {LostWrite} write */
function findingOf(write) {
  return `${write.reason}; ${write.explanation}.`;
}

/** @param {LostWrite} write */
function verdictOf({ permitted }) {
  return h('span', { 'class': 'badge', 'data-level': permitted ? 'note' : 'bad' },
    permitted ? 'Redis permits this' : 'not permitted');
}
