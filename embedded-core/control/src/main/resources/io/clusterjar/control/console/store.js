// Polls GET /v1/state and passes each response to the panels. Requests never overlap, and a hidden page sends none.
import { ApiError, currentToken, deployment, request, setDeployment } from './api.js';
import { linkEffectOf, loadFaultKinds } from './fault-kinds.js';
import { showNotice } from './notice.js';

/** @import { State } from './types.js' */
/** @typedef {(state: State, replaced: boolean) => void} StateListener */
/** @typedef {(error: ApiError | null) => void} ConnectionListener */

const POLL_INTERVAL_MS = 250;
const RETRY_INTERVAL_MS = 1500;
const POLL_TIMEOUT_MS = 10_000;
/** The pause after a poll is at least this multiple of its duration, which limits the load on a large deployment. */
const IDLE_FACTOR = 3;
const MAX_POLL_INTERVAL_MS = 2000;

/** @type {StateListener[]} */
const stateListeners = [];
/** @type {ConnectionListener[]} */
const connectionListeners = [];
/** @type {State | null} */
let latest = null;
/** Counts calls of showDeployment, so that a response from before the switch is discarded. */
let switches = 0;
let shown = '';
let replacements = 0;
let timer = 0;
let running = Promise.resolve();
/** @type {Promise<void> | null} */
let queued = null;

/** Returns the latest state, or null before the first response. */
export function currentState() {
  return latest;
}

/** Returns a number that changes whenever the listeners are called with `replaced`. */
export function currentOwner() {
  return replacements;
}

/**
 * Calls the listener after every poll. `replaced` is true for the first state, after a reset, and after a switch to
 * another deployment or server: the listener must then discard what it has accumulated.
 * @param {StateListener} listener
 */
export function subscribe(listener) {
  stateListeners.push(listener);
  if (latest) listener(latest, true);
}

/**
 * Calls the listener after every poll with its error, or with null if it succeeded.
 * @param {ConnectionListener} listener
 */
export function subscribeToConnection(listener) {
  connectionListeners.push(listener);
}

/** Polls as soon as the current poll has ended. Resolves when the listeners have seen the result. */
export function refresh() {
  queued ??= running.then(() => {
    queued = null;
    running = poll();
    return running;
  });
  return queued;
}

/**
 * Switches the whole page to a deployment. Call it again whenever a new demo replaces the previous one.
 * @param {import('./api.js').Deployment} name
 */
export function showDeployment(name) {
  setDeployment(name);
  switches++;
  return refresh();
}

/**
 * Performs a user's action and refreshes the state. Resolves to the response, or to null after showing the error.
 * @param {string} method
 * @param {string} path
 * @param {unknown} [body]
 * @returns {Promise<unknown>}
 */
export async function act(method, path, body) {
  try {
    return await request(method, path, body);
  } catch (error) {
    showNotice(error instanceof Error ? error.message : String(error));
    return null;
  } finally {
    await refresh();
  }
}

/** Starts polling. */
export function startPolling() {
  document.addEventListener('visibilitychange', pollIfVisible);
  void refresh();
}

function pollIfVisible() {
  if (!document.hidden) void refresh();
}

async function poll() {
  clearTimeout(timer);
  const startedMs = performance.now();
  const switchesBefore = switches;
  let failure = null;
  try {
    const state = await request('GET', '/v1/state', undefined, { signal: AbortSignal.timeout(POLL_TIMEOUT_MS) });
    await loadFaultKinds();
    if (switches === switchesBefore) publish(/** @type {State} */ (state));
  } catch (error) {
    failure = error instanceof ApiError ? error : new ApiError(0, 'unreachable', String(error));
  }
  if (switches !== switchesBefore) return;
  if (failure?.status === 404 && deployment() === 'demo') {
    // Another client has ended the demo.
    void showDeployment('main');
    return;
  }
  for (const listener of connectionListeners) listener(failure);
  if (failure?.status === 401) return;
  const idleMs = Math.min(MAX_POLL_INTERVAL_MS, (performance.now() - startedMs) * IDLE_FACTOR);
  timer = window.setTimeout(pollIfVisible, failure ? RETRY_INTERVAL_MS : Math.max(POLL_INTERVAL_MS, idleMs));
}

/** @param {State} state */
function publish(state) {
  const identity = `${currentToken()}/${switches}/${state.generation}`;
  // A restarted server may have the same token, but its clock starts again.
  const replaced = identity !== shown || state.clock.timeMs < (latest?.clock.timeMs ?? 0);
  if (replaced) replacements++;
  shown = identity;
  for (const fault of state.faults) fault.linkEffect = linkEffectOf(fault.kind);
  latest = state;
  for (const listener of stateListeners) {
    try {
      listener(state, replaced);
    } catch (error) {
      // A defect in one panel must not stop the others.
      reportError(error);
    }
  }
}
