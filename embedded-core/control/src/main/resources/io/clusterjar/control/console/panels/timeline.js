// The growing timeline: the page of Timeline.html() in a frame, which receives each new recording.
import { ApiError, send } from '../api.js';
import { h, setAttributes, setText } from '../dom.js';
import { formatCount } from '../format.js';
import { currentState, subscribe } from '../store.js';
import { download } from './actions-download.js';
import { MAX_EVENTS_PER_KIND, readRecords } from './timeline-records.js';

/** @import { State } from '../types.js' */

/**
 * @typedef {object} TimelinePage The functions that the timeline's ui.js publishes as `window.timeline`.
 * @property {(records: unknown[]) => void} load
 * @property {(on: boolean) => void} compact
 * @property {(name: string) => void} theme
 * @property {() => void} fit
 * @property {() => void} clearFilters
 * @property {() => void} legend
 */

const MIN_PAUSE_MS = 400;
const MAX_PAUSE_MS = 10_000;
/** The pause after an update is this multiple of its duration, so a long recording is updated less often. */
const PAUSE_FACTOR = 6;
const REQUEST_TIMEOUT_MS = 30_000;
/** The most frequent marks of the timeline: glyph, colour and meaning. */
const MARKS = [
  ['▸', 'good', 'started'], ['S', 'good', 'cluster state'], ['●', 'warn', 'suspects'], ['●', 'good', 'reachable'],
  ['⚑', 'bad', 'FAIL'], ['★', 'warn', 'elected'], ['✕', 'bad', 'blocked'], ['L', 'bad', 'lost write'],
  ['⌁', 'good', 'replication link'],
];

/** @param {HTMLElement} panel */
export function mountTimeline(panel) {
  const frame = h('iframe', { src: 'timeline-frame.html', title: 'Timeline of the deployment' });
  const status = h('span', { class: 'timeline-status', role: 'status' });
  const enlarge = h('button', { class: 'small', 'aria-expanded': false, onclick: () => setEnlarged(!enlarged) },
    'Enlarge');
  const fit = h('button', {
    class: 'small', title: 'Show everything and follow the present', onclick: () => page?.fit(),
  }, 'Fit');
  const save = h('button', {
    class: 'small', title: 'Download the timeline as a self-contained page',
    onclick: () => download('/v1/timeline?format=html', 'timeline.html'),
  }, 'Download');
  const key = h('span', { class: 'timeline-key' },
    ...MARKS.map(([glyph, color, meaning]) => h('span', { 'data-color': color }, h('b', {}, glyph), meaning)));
  const legend = h('button', { class: 'small', title: 'List all symbols and keys', onclick: showLegend }, 'Legend');
  const partial = h('span', {
    class: 'timeline-partial', hidden: true,
    title: `Shows all lost writes, and the latest ${formatCount(MAX_EVENTS_PER_KIND)} events of each other kind. `
      + 'Older operations are merged, but still counted. The download has all events.',
  }, 'Older events omitted');
  panel.append(
    h('div', { class: 'panel-head' }, h('h2', {}, 'Timeline'), key, status, partial, legend, fit, save, enlarge),
    frame);

  /** @type {TimelinePage | undefined} */
  let page;
  let enlarged = false;
  let dragging = false;
  const feed = new RecordingFeed(message => setText(status, message), complete => { partial.hidden = complete; });

  function showLegend() {
    setEnlarged(true);
    page?.legend();
  }

  /** @param {boolean} on */
  function setEnlarged(on) {
    enlarged = on;
    panel.classList.toggle('enlarged', on);
    setText(enlarge, on ? 'Shrink' : 'Enlarge');
    setAttributes(enlarge, { 'aria-expanded': on });
    page?.compact(!on);
  }

  /** @param {KeyboardEvent} event */
  function shrinkOnEscape(event) {
    if (event.key !== 'Escape' || !enlarged) return;
    setEnlarged(false);
    enlarge.focus();
  }

  function applyTheme() {
    page?.theme(document.documentElement.dataset['theme'] ?? 'light');
  }

  /** @param {State | null} state */
  function update(state) {
    // Replacing the lists between pointerdown and pointerup would swallow the click.
    if (page && state && !dragging) void feed.update(page, state);
  }

  frame.addEventListener('load', () => {
    const inner = /** @type {Window & {timeline?: TimelinePage}} */ (frame.contentWindow);
    page = inner.timeline;
    if (!page) {
      setText(status, 'Cannot load the timeline. Reload the page.');
      return;
    }
    inner.addEventListener('pointerdown', event => { dragging = event.button === 0; });
    for (const type of ['pointerup', 'pointercancel', 'blur']) {
      inner.addEventListener(type, () => { dragging = false; });
    }
    inner.addEventListener('keydown', event => {
      if (inner.document.querySelector('dialog[open], input:focus')) return;
      // The console owns the theme.
      if (event.key.toLowerCase() === 't') event.stopPropagation();
      shrinkOnEscape(event);
    }, { capture: true });
    page.compact(!enlarged);
    applyTheme();
    update(currentState());
  });
  panel.addEventListener('keydown', shrinkOnEscape);
  window.addEventListener('themechange', applyTheme);
  subscribe((state, replaced) => {
    if (replaced) {
      feed.restart();
      page?.clearFilters();
    }
    update(state);
  });
}

/** Fetches recordings one at a time, only after a change, and at a rate that depends on their cost. */
class RecordingFeed {
  #report;
  #loaded;
  #busy = false;
  #notBeforeMs = 0;
  /** Identifies the state that the page shows. Empty before the first recording of a deployment. */
  #shown = '';
  #restarts = 0;

  /**
   * @param {(problem: string) => void} report called with an error message, or an empty string after a success
   * @param {(complete: boolean) => void} loaded called after each update, with false if events were omitted
   */
  constructor(report, loaded) {
    this.#loaded = loaded;
    this.#report = report;
  }

  /** Discards the recording in flight, after a reset or a switch to another deployment. */
  restart() {
    this.#restarts++;
    this.#shown = '';
    this.#notBeforeMs = 0;
  }

  /**
   * @param {TimelinePage} page
   * @param {State} state
   */
  async update(page, state) {
    const version = JSON.stringify([state.cursor, state.clock.timeMs, state.actions, state.lostWrites, state.clients]);
    const startedMs = performance.now();
    if (this.#busy || version === this.#shown || startedMs < this.#notBeforeMs) return;
    const restarts = this.#restarts;
    this.#busy = true;
    try {
      const signal = AbortSignal.timeout(REQUEST_TIMEOUT_MS);
      const response = await send('GET', '/v1/timeline?format=jsonl', undefined, { signal });
      const { records, complete } = await readRecords(response);
      if (restarts !== this.#restarts) return;
      page.load(records);
      this.#loaded(complete);
      if (!this.#shown) page.fit();
      this.#shown = version;
      this.#report('');
      // The page draws in the next frame, which is part of the cost.
      await new Promise(resolve => requestAnimationFrame(() => setTimeout(resolve)));
    } catch (error) {
      // A 404 means that the demo has ended; the store is about to switch back.
      if (!(error instanceof ApiError && error.status === 404)) this.#report(`Not up to date: ${error}`);
    } finally {
      this.#busy = false;
    }
    if (restarts !== this.#restarts) return;
    const nowMs = performance.now();
    this.#notBeforeMs = nowMs + Math.min(MAX_PAUSE_MS, Math.max(MIN_PAUSE_MS, (nowMs - startedMs) * PAUSE_FACTOR));
  }
}
