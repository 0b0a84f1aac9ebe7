// The command prompt at a node. The history is shared by all nodes; each node keeps its own output.
import { request } from '../api.js';
import { h } from '../dom.js';
import { currentOwner, currentState, refresh } from '../store.js';

const MAX_HISTORY = 100;
const MAX_OUTPUT_ENTRIES = 50;
const MAX_REPLY_CHARACTERS = 20_000;

/** @type {string[]} */
const history = [];
/** @type {Map<string, HTMLElement>} */
const outputs = new Map();
let outputsOwner = 0;
let followRedirects = true;

/** @typedef {{text: string, error: boolean, node?: string, redirects?: string[]}} CommandReply */

/** @param {string} node */
export function createPrompt(node) {
  const output = outputOf(node);
  const input = h('input', {
    'aria-label': `Command at ${node}`, 'placeholder': suggestionFor(node), 'autocomplete': 'off',
    'autocapitalize': 'off', 'spellcheck': 'false',
  });
  let position = history.length;
  let draft = '';
  input.addEventListener('keydown', event => {
    if (event.key !== 'ArrowUp' && event.key !== 'ArrowDown') return;
    event.preventDefault();
    if (position === history.length) draft = input.value;
    position = Math.max(0, Math.min(history.length, position + (event.key === 'ArrowUp' ? -1 : 1)));
    input.value = history[position] ?? draft;
  });
  const form = h('form', {}, h('span', { 'aria-hidden': true }, '>'), input, h('button', { class: 'small' }, 'Run'));
  form.addEventListener('submit', event => {
    event.preventDefault();
    const line = input.value.trim();
    if (line === '') return;
    if (history.at(-1) !== line) history.push(line);
    if (history.length > MAX_HISTORY) history.shift();
    position = history.length;
    input.value = '';
    void run(node, line, output);
  });
  requestAnimationFrame(() => output.scrollTo(0, output.scrollHeight));
  const follow = h('input', { type: 'checkbox', checked: followRedirects });
  follow.addEventListener('change', () => { followRedirects = follow.checked; });
  return h('div', {}, h('div', { class: 'prompt' }, output, form), currentState()?.kind === 'cluster'
    && h('label', { class: 'option muted' }, follow, 'Follow MOVED and ASK, like redis-cli -c'));
}

/**
 * Returns a command that succeeds at the node.
 * @param {string} name
 */
function suggestionFor(name) {
  const state = currentState();
  const node = state?.nodes.find(candidate => candidate.name === name);
  if (node?.type === 'sentinel') return 'SENTINEL MASTERS';
  return state?.kind !== 'cluster' && node?.role === 'replica' ? 'GET greeting' : 'SET greeting hello';
}

/** @param {string} node */
function outputOf(node) {
  const owner = currentOwner();
  if (owner !== outputsOwner) outputs.clear();
  outputsOwner = owner;
  const output = outputs.get(node) ?? h('div', { 'role': 'log', 'aria-label': `Replies of ${node}`, 'tabindex': 0 });
  outputs.set(node, output);
  return output;
}

/**
 * @param {string} node
 * @param {string} line
 * @param {HTMLElement} output
 */
async function run(node, line, output) {
  const reply = h('pre', { class: 'reply muted' }, 'waiting for the reply…');
  output.append(h('div', {}, h('pre', { class: 'muted' }, `> ${line}`), reply));
  if (output.children.length > MAX_OUTPUT_ENTRIES) output.firstElementChild?.remove();
  output.scrollTo(0, output.scrollHeight);
  const body = { line, followRedirects: followRedirects && currentState()?.kind === 'cluster' };
  const { text, error, node: answeredBy, redirects = [] } = /** @type {CommandReply} */ (
    await request('POST', `/v1/nodes/${encodeURIComponent(node)}/commands`, body)
      .catch(failure => ({ text: failure.message, error: true })));
  if (redirects.length > 0) {
    reply.before(h('pre', { class: 'redirects muted' }, `-> ${redirects.join(', ')}; ${answeredBy} replies:`));
  }
  const omitted = text.length - MAX_REPLY_CHARACTERS;
  reply.textContent = omitted > 0 ? `${text.slice(0, MAX_REPLY_CHARACTERS)}\n… ${omitted} more characters` : text;
  const target = error && currentState()?.nodes.find(candidate => text.trimEnd().endsWith(` ${candidate.address}`));
  if (target) reply.append(h('span', { class: 'muted' }, ` (${target.name})`));
  reply.className = error ? 'reply error' : 'reply';
  output.scrollTo(0, output.scrollHeight);
  await refresh();
}
