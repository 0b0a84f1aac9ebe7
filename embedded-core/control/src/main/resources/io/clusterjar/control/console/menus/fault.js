// The menu that injects any kind of fault. Its fields come from the server's table of kinds.
import { select } from '../controls.js';
import { h, setText } from '../dom.js';
import { faultKinds } from '../fault-kinds.js';
import { currentState } from '../store.js';
import { endpointsOf } from '../topology.js';
import { createForm, field, textBox } from './form.js';
import { openPopover } from './popover.js';

/** @import { FaultKind, FaultParameter } from '../types.js' */
/** @typedef {{element: HTMLElement, read: () => unknown}} Control `read` returns undefined for the default. */

const SELECTORS = ['masters', 'replicas', 'all', 'rest', 'clients'];
const SELECTOR_LIST_ID = 'fault-selectors';

/** The menu opens with the kind that was chosen last. */
let lastKind = 'latency';

/**
 * @param {HTMLElement | DOMRect} anchor
 * @param {string[]} [endpoints] the initial targets, such as the two ends of a link
 */
export function openFaultMenu(anchor, endpoints = []) {
  const state = currentState();
  if (!state) return;
  const kinds = faultKinds();
  const chooser = h('select', {}, ...[...new Set(kinds.map(kind => kind.target))].map(target =>
    h('optgroup', { label: target.replace('-', ' ') }, ...kinds.filter(kind => kind.target === target)
      .map(({ name }) => h('option', { value: name, selected: name === lastKind }, name)))));
  const summary = h('p', { class: 'muted' });
  const fields = h('div', { class: 'form-fields' });
  /** @type {() => unknown} */
  let bodyOf;
  const showKind = () => {
    const kind = kinds.find(({ name }) => name === chooser.value) ?? kinds[0];
    lastKind = kind.name;
    setText(summary, kind.summary);
    bodyOf = renderFields(fields, kind, endpoints);
  };
  chooser.addEventListener('change', showKind);
  showKind();
  const suggestions = h('datalist', { id: SELECTOR_LIST_ID },
    ...[...endpointsOf(state), ...SELECTORS].map(value => h('option', { value })));
  openPopover({
    title: 'Inject a fault', anchor,
    content: [createForm('Inject', '/v1/faults', () => bodyOf(), field('kind', chooser, ''), summary, fields),
      suggestions],
  });
}

/**
 * Shows the targets and the required parameters, then each group, then the other options.
 * @param {HTMLElement} parent
 * @param {FaultKind} kind
 * @param {string[]} endpoints
 * @returns {() => unknown} the function that reads the body of the request
 */
function renderFields(parent, kind, endpoints) {
  const targets = kind.parameters.filter(parameter => parameter.type === 'selector' && parameter.positional);
  const rows = kind.parameters.map(parameter => {
    const { element, read } = controlOf(parameter, endpoints[targets.indexOf(parameter)] ?? '');
    const section = parameter.positional || parameter.required ? '' : parameter.group ?? 'options';
    return { parameter, read, section, element: field(parameter.name, element, helpOf(parameter)) };
  });
  const elementsOf = (/** @type {string} */ name) => rows.filter(row => row.section === name).map(row => row.element);
  const sections = [...new Set(rows.map(row => row.section))].filter(Boolean);
  // A short form shows everything at once.
  const open = rows.length <= 3;
  parent.replaceChildren(...elementsOf(''), ...sections.map(name => h('details', { open },
    h('summary', {}, name), h('div', { class: 'form-fields' }, ...elementsOf(name)))));
  return () => {
    /** @type {Record<string, unknown>} */
    const body = { kind: kind.name };
    for (const { parameter: { name, group }, read } of rows) {
      const value = read();
      if (value !== undefined) Object.assign(group ? body[group] ??= {} : body, { [name]: value });
    }
    return body;
  };
}

/** @param {FaultParameter} parameter */
function helpOf({ type, list, range, description }) {
  if (type === 'text' && list) return `${description} One per line.`;
  if (type === 'selector' && list) return `${description} Separate names with commas.`;
  return range && type !== 'selector' && type !== 'text' ? `${description} Must be ${range}.` : description;
}

/**
 * @param {FaultParameter} parameter
 * @param {string} initial
 * @returns {Control}
 */
function controlOf(parameter, initial) {
  const { type, list, required, choices } = parameter;
  if (type === 'boolean') {
    const box = h('input', { type: 'checkbox', checked: parameter.default === 'true' });
    return { element: box, read: () => box.checked === box.defaultChecked ? undefined : box.checked };
  }
  if (type === 'choice' && list) return checkboxes(parameter);
  if (type === 'choice') {
    const fallback = parameter.default ?? '';
    const element = select(parameter.name, required || fallback ? choices : ['', ...choices], fallback);
    return { element, read: () => element.value === fallback ? undefined : element.value };
  }
  const numeric = type === 'integer' || type === 'number';
  const element = type === 'text' && list ? textBox('textarea', { rows: 1, required }) : textBox('input', {
    required, value: initial, placeholder: parameter.default ?? (type === 'duration' && 'such as 200ms'),
    list: type === 'selector' && SELECTOR_LIST_ID,
    ...numeric && { type: 'number', step: type === 'integer' ? 1 : 'any', max: Number.MAX_SAFE_INTEGER },
  });
  const convert = (/** @type {string} */ text) => numeric ? Number(text) : type === 'text' ? text : text.trim();
  // A comma inside master(key) belongs to the key.
  const separator = type === 'text' ? '\n' : /,(?![^(]*\))/;
  const values = () => list ? element.value.split(separator).filter(Boolean).map(convert) : convert(element.value);
  return { element, read: () => element.value === '' ? undefined : values() };
}

/**
 * @param {FaultParameter} parameter
 * @returns {Control}
 */
function checkboxes(parameter) {
  const defaults = parameter.default?.split(',') ?? [];
  const boxes = parameter.choices.map(value =>
    h('input', { type: 'checkbox', value, checked: defaults.includes(value) }));
  return {
    element: h('div', { role: 'group' }, ...boxes.map(box => h('label', { class: 'option' }, box, box.value))),
    read: () => boxes.every(box => box.checked === box.defaultChecked)
      ? undefined : boxes.filter(box => box.checked).map(box => box.value),
  };
}
