// The form of a menu: labelled fields, and a submit button that shows the server's error beside them.
import { request } from '../api.js';
import { h, setAttributes, setText } from '../dom.js';
import { showNotice } from '../notice.js';
import { refresh } from '../store.js';
import { closePopover } from './popover.js';

/** @import { Child } from '../dom.js' */

/**
 * Creates a form that posts a body and closes its menu. After an error it stays open and keeps its values.
 * @param {string} label of the submit button
 * @param {string} path
 * @param {() => unknown} bodyOf
 * @param {...Child} content
 */
export function createForm(label, path, bodyOf, ...content) {
  const problem = h('p', { class: 'form-error', role: 'alert' });
  const submit = h('button', { class: 'primary' }, label);
  const form = h('form', { class: 'form' }, ...content, h('footer', {}, problem, submit));
  form.addEventListener('input', () => setText(problem, ''));
  form.addEventListener('submit', async event => {
    event.preventDefault();
    if (submit.ariaBusy === 'true') return;
    setAttributes(submit, { 'aria-busy': true });
    const failure = await request('POST', path, bodyOf()).then(() => null, (/** @type {Error} */ error) => error);
    await refresh();
    setAttributes(submit, { 'aria-busy': null });
    if (!failure) {
      if (form.isConnected) closePopover();
    } else if (form.isConnected) {
      setText(problem, failure.message);
    } else {
      showNotice(failure.message);
    }
  });
  return form;
}

/**
 * Creates a row of a form.
 * @param {string} name
 * @param {HTMLElement} control
 * @param {string} help
 */
export function field(name, control, help) {
  setAttributes(control, { 'aria-label': name, 'aria-description': help });
  return h(control instanceof HTMLDivElement ? 'div' : 'label', { class: 'field' },
    h('span', {}, name), control, h('small', {}, help));
}

/**
 * Creates a field for names and values, in which a phone must not correct the spelling.
 * @template {'input' | 'textarea'} K
 * @param {K} tag
 * @param {import('../dom.js').Attributes} attributes
 */
export function textBox(tag, attributes) {
  return h(tag, { autocomplete: 'off', autocapitalize: 'off', spellcheck: 'false', ...attributes });
}
