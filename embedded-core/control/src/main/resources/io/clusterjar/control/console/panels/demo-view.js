// The elements of the demo panel: a chooser while no demo runs, otherwise the steps and the verdict.
import { h, keepNames, setAttributes, setText } from '../dom.js';

/** @typedef {{name: string, title: string, summary: string, steps: number}} DemoSummary */
/** @typedef {'as-scripted' | 'differed' | 'failed' | 'skipped'} StepOutcome */
/** @typedef {{text: string, done: boolean, outcome: StepOutcome | null, result: string | null}} DemoStep */

/**
 * @typedef {object} Demo The response of GET /v1/demo.
 * @property {string} name
 * @property {string} title
 * @property {string} summary
 * @property {number} completed
 * @property {DemoStep[]} steps
 * @property {{text: string, asExpected: boolean} | null} verdict
 */

/**
 * @typedef {object} DemoCommands
 * @property {(name: string) => unknown} start
 * @property {() => unknown} next
 * @property {() => unknown} toggleAutoplay
 * @property {() => unknown} exit
 */

export class DemoView {
  #panel;
  /** @type {DemoSummary[]} */
  #choices = [];
  /** The demo whose steps are displayed, as JSON. */
  #shown = 'null';
  #heading = h('h2');
  #select = h('select', { class: 'small', 'aria-label': 'Demo', onchange: () => this.#showSummary() });
  #summary = h('p', { class: 'empty demo-summary' });
  #title = h('h3');
  #steps = h('ol', { class: 'demo-steps' });
  #body = h('div', { class: 'panel-body', tabindex: 0, role: 'group', 'aria-label': 'Steps' }, this.#steps);
  #verdict = h('p', { class: 'demo-verdict', tabindex: -1 });
  #announcement = h('p', { class: 'visually-hidden', role: 'status' });
  #start;
  #next;
  #autoplay;
  #restart;
  #exit;
  #chooser;

  /**
   * @param {HTMLElement} panel
   * @param {DemoCommands} commands
   */
  constructor(panel, commands) {
    const start = () => this.#select.value && commands.start(this.#select.value);
    this.#panel = panel;
    this.#start = h('button', { class: 'small primary', onclick: start }, 'Start demo');
    this.#next = h('button', { class: 'small primary', onclick: commands.next }, 'Next step');
    this.#autoplay = h('button', { class: 'small', onclick: commands.toggleAutoplay }, 'Autoplay');
    this.#restart = h('button', { class: 'small', onclick: start }, 'Run again');
    this.#exit = h('button', { class: 'small', title: 'Return to your deployment', onclick: commands.exit }, 'Exit');
    this.#chooser = h('div', { class: 'demo-chooser' }, this.#select, this.#start);
    panel.append(
      h('div', { class: 'panel-head' }, this.#heading, this.#next, this.#autoplay, this.#restart, this.#exit),
      this.#chooser, this.#summary, this.#title, this.#body, this.#verdict, this.#announcement);
  }

  /** @param {DemoSummary[]} demos */
  setChoices(demos) {
    if (this.#choices.length > 0) return;
    this.#choices = demos;
    this.#select.replaceChildren(...demos.map(demo => h('option', { value: demo.name }, demo.title)));
    this.#showSummary();
  }

  /**
   * @param {Demo | null} demo
   * @param {string | null} pending the command that is in flight
   * @param {boolean} autoplay
   */
  render(demo, pending, autoplay) {
    const focused = document.activeElement;
    const finished = Boolean(demo?.verdict);
    this.#chooser.hidden = this.#summary.hidden = demo !== null;
    this.#title.hidden = this.#body.hidden = this.#exit.hidden = demo === null;
    this.#next.hidden = this.#autoplay.hidden = demo === null || finished;
    this.#restart.hidden = this.#verdict.hidden = !finished;
    for (const button of [this.#start, this.#next, this.#restart]) {
      setAttributes(button, { 'aria-disabled': pending !== null || this.#choices.length === 0 });
    }
    setAttributes(this.#autoplay, { 'aria-pressed': autoplay });
    setAttributes(this.#panel, { 'data-demo': demo?.name, 'data-pending': pending });
    setText(this.#heading, demo ? `Demo ${demo.completed}/${demo.steps.length}` : 'Guided demos');
    setText(this.#start, pending === 'start' ? 'Starting…' : 'Start demo');

    const json = JSON.stringify(demo);
    if (demo && json !== this.#shown) this.#showSteps(demo);
    this.#shown = json;
    if (focused && this.#panel.contains(focused) && focused.closest('[hidden]')) {
      (demo === null ? this.#select : finished ? this.#verdict : this.#next).focus();
    }
  }

  #showSummary() {
    const demo = this.#choices.find(choice => choice.name === this.#select.value);
    setText(this.#summary, demo?.summary ?? '');
  }

  /** @param {Demo} demo */
  #showSteps(demo) {
    this.#select.value = demo.name;
    this.#showSummary();
    setText(this.#title, demo.title);
    const current = demo.verdict ? -1 : demo.completed;
    const rows = demo.steps.map((step, index) => h('li',
      {
        class: step.done ? 'done' : null,
        'data-outcome': step.outcome,
        'aria-current': index === current ? 'step' : null,
      },
      step.outcome === 'skipped' && h('b', { class: 'visually-hidden' }, 'Skipped: '),
      h('span', {}, ...keepNames(step.text)), step.result && h('strong', {}, ...keepNames(step.result))));
    this.#steps.replaceChildren(...rows);
    this.#verdict.replaceChildren(h('b', {}, demo.verdict?.asExpected ? 'Verdict: ' : 'Unexpected result: '),
      ...keepNames(demo.verdict?.text ?? ''));
    setAttributes(this.#verdict, { 'data-as-expected': demo.verdict && String(demo.verdict.asExpected) });
    const [last, next] = [demo.steps[demo.completed - 1], demo.steps[current]];
    setText(this.#announcement, [last?.result, demo.verdict?.text, next && `Next: ${next.text}`].join(' '));
    // Keeps the latest result and the next step in view, with as many earlier steps as fit.
    const row = rows[current] ?? rows[demo.completed - 1];
    const neededTop = row ? row.offsetTop + row.offsetHeight - this.#body.clientHeight : 0;
    this.#body.scrollTop = rows.find(candidate => candidate.offsetTop >= neededTop)?.offsetTop ?? neededTop;
  }
}
