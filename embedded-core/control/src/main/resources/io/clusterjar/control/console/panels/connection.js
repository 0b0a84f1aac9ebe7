// Covers the page while the token is missing or wrong, or the server does not respond.
import { setToken } from '../api.js';
import { byId, h, setText } from '../dom.js';
import { closePopover } from '../menus/popover.js';
import { refresh, subscribeToConnection } from '../store.js';

/** @param {HTMLElement} cover */
export function mountConnection(cover) {
  const [title, text] = [h('h2'), h('p')];
  const token = h('input',
    { 'aria-label': 'Token', 'placeholder': 'Token', 'type': 'password', 'required': true, 'autocomplete': 'off' });
  const form = h('form', { class: 'row' }, token, h('button', { class: 'primary' }, 'Connect'));
  form.addEventListener('submit', event => {
    event.preventDefault();
    setToken(token.value.trim());
    token.value = '';
    void refresh();
  });
  cover.append(h('div', {}, h('div', { role: 'alert' }, title, text), form));
  subscribeToConnection(error => {
    const status = error === null ? 'ok' : error.status === 401 ? 'unauthorized' : 'offline';
    if (error) {
      const [heading, explanation] = describe(error);
      setText(title, heading);
      setText(text, explanation);
    }
    if (status === document.body.dataset['connection']) return;
    document.body.dataset['connection'] = status;
    cover.hidden = error === null;
    form.hidden = status !== 'unauthorized';
    for (const element of [byId('main'), ...document.querySelectorAll('.needs-server')]) {
      element.toggleAttribute('inert', error !== null);
    }
    if (error) closePopover();
    if (!form.hidden) token.focus();
  });
}

/** @param {import('../api.js').ApiError} error */
function describe(error) {
  const advice = 'Open the link that "clusterjar up --console" printed, or paste the link or its token here.';
  if (error.status === 401) {
    return error.code === 'no-token-in-url'
      ? ['The console needs a token', advice]
      : ['The token was rejected', `Each start of the server creates a new token. ${advice}`];
  }
  return error.status === 0
    ? ['The server is not responding',
      `The process at ${location.host} has stopped or is suspended in a debugger. The page keeps trying to reconnect.`]
    : ['The deployment is not available', `${error.message} The page keeps trying to reconnect.`];
}
