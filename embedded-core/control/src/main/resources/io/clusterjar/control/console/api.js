// The client of the control API: the token, the addressed deployment and error responses.

const TOKEN_KEY = 'clusterjar.token';

/** @typedef {'main' | 'demo'} Deployment */
/** @typedef {{deployment?: Deployment, signal?: AbortSignal}} RequestOptions */

/** @type {Deployment} */
let addressed = 'main';

/** An error response, or with status 0 a request that got no response. */
export class ApiError extends Error {
  /**
   * @param {number} status
   * @param {string} code
   * @param {string} message
   */
  constructor(status, code, message) {
    super(message);
    this.status = status;
    this.code = code;
  }
}

/** Moves the token from the URL fragment to sessionStorage, so that it is not shown, bookmarked or shared. */
export function takeTokenFromUrl() {
  const fragment = fragmentOf(location.hash);
  const token = fragment.get('token');
  if (token === null) return;
  sessionStorage.setItem(TOKEN_KEY, token);
  fragment.delete('token');
  history.replaceState(null, '', location.pathname + location.search + (fragment.size ? `#${fragment}` : ''));
}

/** Returns the token, which differs for each start of the server unless an option sets it. */
export function currentToken() {
  return sessionStorage.getItem(TOKEN_KEY);
}

/** @param {string} text a token, or text that contains the console's link */
export function setToken(text) {
  sessionStorage.setItem(TOKEN_KEY, fragmentOf(text).get('token') ?? text);
}

/** @param {string} text */
function fragmentOf(text) {
  return new URLSearchParams(/#(\S*)/.exec(text)?.[1]?.replaceAll('+', '%2B'));
}

/** Returns the deployment that requests address by default. */
export function deployment() {
  return addressed;
}

/**
 * Sets the default deployment. Panels call `showDeployment` of store.js, which also reloads the state.
 * @param {Deployment} name
 */
export function setDeployment(name) {
  addressed = name;
}

/**
 * Sends a request and returns the successful response.
 * @param {string} method
 * @param {string} path such as `/v1/timeline?format=jsonl`
 * @param {unknown} [body] sent as JSON
 * @param {RequestOptions} [options]
 * @throws {ApiError}
 */
export async function send(method, path, body, options = {}) {
  const token = currentToken();
  if (!token) throw new ApiError(401, 'no-token-in-url', 'The URL contains no token.');
  if (!/^[!-~]+$/.test(token)) throw new ApiError(401, 'invalid-token', 'The token contains invalid characters.');
  const url = new URL(path, location.origin);
  const global = /^\/v1\/(demos?|openapi\.json)(\/|$)/.test(url.pathname);
  if (!global && (options.deployment ?? addressed) === 'demo') url.searchParams.set('deployment', 'demo');
  const headers = new Headers({ Authorization: `Bearer ${token}` });
  if (body !== undefined) headers.set('Content-Type', 'application/json');
  const response = await fetch(url, {
    method, headers, cache: 'no-store', signal: options.signal ?? null,
    body: body === undefined ? null : JSON.stringify(body),
  }).catch(cause => {
    throw new ApiError(0, 'unreachable', `No response from ${location.host}: ${cause}`);
  });
  if (response.ok) return response;
  const json = response.headers.get('Content-Type')?.includes('json') ? await response.json() : null;
  throw new ApiError(response.status, json?.error?.code ?? 'http-error',
    json?.error?.message ?? `${method} ${url.pathname} failed with HTTP ${response.status}`);
}

/**
 * Sends a request and returns its JSON response. The caller casts the result to the route's type.
 * @param {string} method
 * @param {string} path
 * @param {unknown} [body]
 * @param {RequestOptions} [options]
 * @returns {Promise<unknown>}
 * @throws {ApiError}
 */
export async function request(method, path, body, options) {
  return (await send(method, path, body, options)).json();
}
