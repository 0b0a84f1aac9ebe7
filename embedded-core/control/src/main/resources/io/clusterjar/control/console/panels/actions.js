// The recorded actions, newest first, each with its Java and command-line equivalent.
import { ApiError, request } from '../api.js';
import { h, keepNames, keyedList, setAttributes, setText } from '../dom.js';
import { formatTime } from '../format.js';
import { showNotice } from '../notice.js';
import { act, subscribe } from '../store.js';
import { download } from './actions-download.js';

/** @import { Action } from '../types.js' */

const MAX_ROWS = 200;
const COPIED_VISIBLE_MS = 1500;
/** A full action log keeps its length, so the panel also asks for new actions at this interval. */
const RECHECK_INTERVAL_MS = 2000;

/** @param {HTMLElement} panel */
export function mountActions(panel) {
  const heading = h('h2', {}, 'Actions');
  const clear = h('button', {
    class: 'small', title: 'Clear the recorded actions. The deployment does not change.',
    onclick: () => actions.length > 0 && act('DELETE', '/v1/actions'),
  }, 'Clear');
  const save = h('button', {
    class: 'small', title: 'Download the recorded actions as RecordedTest.java',
    onclick: () => actions.length > 0 && download('/v1/actions/junit', 'RecordedTest.java'),
  }, 'Download test');
  const empty = h('p', { class: 'empty' }, 'Each action appears here as a line of Java and as a command line.');
  const list = h('ol', { class: 'actions', reversed: true });
  const more = h('p', { class: 'empty' },
    `These are the latest ${MAX_ROWS} actions. The test also has the earlier ones.`);
  const body = h('div', { class: 'panel-body', tabindex: -1 }, empty, list, more);
  panel.append(h('div', { class: 'panel-head' }, heading, clear, save), body);
  const renderRows = keyedList(list, (/** @type {Action} */ action) => action.id, actionRow);

  /** @type {Action[]} */
  let actions = [];
  let restarts = 0;
  let busy = false;
  let checkedMs = 0;

  /** @param {Action[]} next */
  function show(next) {
    const added = next.at(-1)?.id !== actions.at(-1)?.id;
    actions = next;
    renderRows(actions.slice(-MAX_ROWS).reverse());
    more.hidden = actions.length <= MAX_ROWS;
    setText(heading, actions.length > 0 ? `Actions ${actions.length}` : 'Actions');
    empty.hidden = actions.length > 0;
    for (const button of [clear, save]) setAttributes(button, { 'aria-disabled': actions.length === 0 });
    if (added && !list.contains(document.activeElement)) body.scrollTop = 0;
  }

  /** @param {number} count the length of the server's log */
  async function load(count) {
    const restartsBefore = restarts;
    const last = actions.at(-1);
    let next = last ? [...actions, ...await fetchActions(`?after=${last.id}`)] : [];
    if (next.length < count) next = await fetchActions('');
    // The server drops actions only from the start of its log, so the last `count` ones are still in it.
    if (restarts === restartsBefore) show(next.slice(Math.max(0, next.length - count)));
  }

  show([]);
  subscribe((state, replaced) => {
    if (replaced) {
      restarts++;
      show([]);
    }
    const due = state.actions > 0 && performance.now() - checkedMs > RECHECK_INTERVAL_MS;
    if (busy || (state.actions === actions.length && !due)) return;
    busy = true;
    load(state.actions).catch(reportLoadError).finally(() => {
      busy = false;
      checkedMs = performance.now();
    });
  });
}

/** @param {string} query */
async function fetchActions(query) {
  return /** @type {{actions: Action[]}} */ (await request('GET', `/v1/actions${query}`)).actions;
}

/** @param {Error} error */
function reportLoadError(error) {
  // The store handles a lost connection and a demo that has ended.
  if (error instanceof ApiError && (error.status === 0 || error.status === 404)) return;
  showNotice(`Cannot load the actions: ${error.message}`);
}

/** @param {Action} action */
function actionRow(action) {
  const element = h('li', { 'data-action': action.id },
    h('p', {}, h('time', {}, formatTime(action.timeMs)), ...keepNames(action.description)),
    codeLine('Java', action.java, action),
    codeLine('CLI', action.cli, action));
  return { element, update() { /* An action never changes. */ } };
}

/**
 * @param {string} language
 * @param {string} text
 * @param {Action} action
 */
function codeLine(language, text, action) {
  const code = h('code', {}, ...wrappable(text));
  const button = h('button', {
    class: 'small', 'aria-label': `Copy ${language}: ${action.description}`,
    onclick: () => { void copy(code, button); },
  }, 'Copy');
  return h('div', { class: 'action-code', 'data-language': language }, h('small', {}, language), code, button);
}

/**
 * Splits code so that it wraps after a space or between two calls. A longer part also wraps after an opening bracket,
 * after a comma and before a dot, but never inside a name.
 * @param {string} text
 */
function wrappable(text) {
  const words = (/** @type {string} */ part) => part.split(/(?<=\()(?!\))|(?<=,)(?! )|(?=\.[a-z]\w*\()/)
    .flatMap(word => [h('span', {}, word), h('wbr')]);
  return text.split(/(\s+)|(?<=\))(?=\.)/).filter(Boolean)
    .map(part => part.trim() === '' ? part : h('span', {}, ...words(part)));
}

/**
 * @param {HTMLElement} code
 * @param {HTMLElement} button
 */
async function copy(code, button) {
  try {
    await navigator.clipboard.writeText(code.textContent ?? '');
    setText(button, 'Copied');
    setTimeout(() => setText(button, 'Copy'), COPIED_VISIBLE_MS);
  } catch {
    // The clipboard needs a permission, and does not exist on a plain HTTP address other than loopback.
    getSelection()?.selectAllChildren(code);
    showNotice('The browser denied access to the clipboard. The line is selected: press Ctrl+C or Cmd+C.');
  }
}
