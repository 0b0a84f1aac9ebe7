// The server's table of fault kinds. The fault form and the diagram use it instead of a list of their own.
import { request } from './api.js';

/** @import { Fault, FaultKind } from './types.js' */

/** @type {FaultKind[]} */
let kinds = [];

/** Loads the table, unless it is already loaded. */
export async function loadFaultKinds() {
  if (kinds.length > 0) return;
  const response = await request('GET', '/v1/fault-kinds', undefined, { deployment: 'main' });
  kinds = /** @type {{kinds: FaultKind[]}} */ (response).kinds;
}

/** Returns the kinds that can be injected. Empty before the first state. */
export function faultKinds() {
  return kinds;
}

/**
 * Returns what a kind of fault does to the links between its two sides.
 * @param {string} name
 * @returns {Fault['linkEffect']}
 */
export function linkEffectOf(name) {
  const kind = kinds.find(candidate => candidate.name === name);
  if (kind?.target !== 'partition' && kind?.target !== 'links') return 'none';
  // Only a fault that blocks traffic has a failure mode.
  return kind.parameters.some(parameter => parameter.name === 'mode') ? 'blocks' : 'degrades';
}
