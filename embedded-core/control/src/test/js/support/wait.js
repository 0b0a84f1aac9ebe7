import { setTimeout as delay } from 'node:timers/promises';

/** The limit of every wait. It is generous because CI machines are heavily loaded. */
export const TIMEOUT_MS = 120_000;
const POLL_INTERVAL_MS = 25;

/**
 * Polls until a probe returns a truthy value, and returns that value.
 *
 * @template T
 * @param {string} description completes "Timed out waiting for ..."
 * @param {() => T | Promise<T>} probe
 * @returns {Promise<NonNullable<T>>}
 */
export async function waitFor(description, probe) {
  const deadline = performance.now() + TIMEOUT_MS;
  for (;;) {
    const value = await probe();
    if (value) return value;
    if (performance.now() > deadline) throw new Error(`Timed out after ${TIMEOUT_MS} ms waiting for ${description}`);
    await delay(POLL_INTERVAL_MS);
  }
}
