// Guided demos. The server owns the running demo, so every open page and the command line see the same one.
import { ApiError, deployment, request } from '../api.js';
import { showNotice } from '../notice.js';
import { refresh, showDeployment, subscribe } from '../store.js';
import { DemoView } from './demo-view.js';

/** @import { Demo, DemoSummary } from './demo-view.js' */

const SYNC_INTERVAL_MS = 1000;
/** Autoplay waits for the user to read a step: a fixed time, plus a time per character. */
const AUTOPLAY_PAUSE_MS = 1500;
const AUTOPLAY_PAUSE_PER_CHARACTER_MS = 20;

/** @param {HTMLElement} panel */
export function mountDemo(panel) {
  const controller = new DemoController(panel);
  subscribe(() => controller.syncIfDue());
}

class DemoController {
  #view;
  /** @type {Demo | null} */
  #demo = null;
  /** @type {'start' | 'next' | 'exit' | null} The request of this page that is in flight. */
  #pending = null;
  /** Counts this page's requests, so that an older response never replaces a newer one. */
  #commands = 0;
  #autoplay = false;
  #autoplayTimer = 0;
  #nextSyncMs = 0;

  /** @param {HTMLElement} panel */
  constructor(panel) {
    this.#view = new DemoView(panel, {
      start: name => this.#start(name),
      next: () => this.#next(),
      toggleAutoplay: () => this.#toggleAutoplay(),
      exit: () => this.#exit(),
    });
    this.#render();
  }

  /** Adopts a demo that another client has started, advanced or ended. */
  syncIfDue() {
    if (this.#pending || performance.now() < this.#nextSyncMs) return;
    this.#nextSyncMs = Infinity;
    this.#sync().catch(error => {
      // The store reports a lost connection. A 404 means that the demo ended between the two requests.
      if (error instanceof ApiError && (error.status === 0 || error.status === 404)) return;
      showNotice(`Cannot load the demos: ${error.message}`);
    }).finally(() => {
      this.#nextSyncMs = performance.now() + SYNC_INTERVAL_MS;
    });
  }

  async #sync() {
    const commands = this.#commands;
    const list = /** @type {{demos: DemoSummary[], running: string | null}} */ (await request('GET', '/v1/demos'));
    this.#view.setChoices(list.demos);
    const demo = list.running ? /** @type {Demo} */ (await request('GET', '/v1/demo')) : null;
    if (commands !== this.#commands) return;
    const previous = this.#demo;
    const replaced = demo?.name !== previous?.name || (demo?.completed ?? 0) < (previous?.completed ?? 0);
    if (replaced) this.#autoplay = false;
    this.#demo = demo;
    this.#render();
    const wanted = demo ? 'demo' : 'main';
    if (replaced || deployment() !== wanted) await showDeployment(wanted);
  }

  /** @param {string} name */
  async #start(name) {
    if (this.#pending) return;
    this.#autoplay = false;
    await this.#command('start', () => request('PUT', '/v1/demo', { name }), () => showDeployment('demo'));
  }

  async #next() {
    if (this.#pending || !this.#demo || this.#demo.verdict) return;
    await this.#command('next', () => request('POST', '/v1/demo/next'), refresh);
    const step = this.#demo?.steps[this.#demo.completed - 1];
    if (!this.#autoplay || !step) return;
    const characters = step.text.length + (step.result?.length ?? 0);
    this.#autoplayTimer = window.setTimeout(() => this.#autoplay && this.#next(),
      AUTOPLAY_PAUSE_MS + characters * AUTOPLAY_PAUSE_PER_CHARACTER_MS);
  }

  async #toggleAutoplay() {
    clearTimeout(this.#autoplayTimer);
    this.#autoplay = !this.#autoplay;
    this.#render();
    if (this.#autoplay) await this.#next();
  }

  async #exit() {
    if (this.#pending === 'exit') return;
    this.#autoplay = false;
    await this.#command('exit', () => request('DELETE', '/v1/demo').then(() => null), () => showDeployment('main'));
  }

  /**
   * @param {'start' | 'next' | 'exit'} name
   * @param {() => Promise<unknown>} send resolves to the demo's new state, or to null if it has ended
   * @param {() => Promise<void>} updatePage brings the other panels up to date
   */
  async #command(name, send, updatePage) {
    const command = ++this.#commands;
    clearTimeout(this.#autoplayTimer);
    this.#pending = name;
    this.#render();
    try {
      const demo = /** @type {Demo | null} */ (await send());
      if (command !== this.#commands) return;
      this.#demo = demo;
      await updatePage();
    } catch (error) {
      // Exit interrupts a running step, whose request then fails.
      if (command !== this.#commands) return;
      this.#autoplay = false;
      showNotice(error instanceof Error ? error.message : String(error));
    }
    if (command !== this.#commands) return;
    this.#pending = null;
    this.#render();
  }

  #render() {
    if (this.#demo?.verdict) this.#autoplay = false;
    this.#view.render(this.#demo, this.#pending, this.#autoplay);
  }
}
