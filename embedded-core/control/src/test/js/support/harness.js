import assert from 'node:assert/strict';
import { after, afterEach, before } from 'node:test';
import { launchBrowser, openPage } from './browser.js';
import { stateShown } from './page.js';
import { Tool } from './tool.js';

/** @import { Browser, BrowserContextOptions, Page } from 'playwright-core' */

export { waitFor } from './wait.js';

/** One tool process, one browser and one open console, shared by the tests of a file. */
export class Harness {
  /** @type {Tool | undefined} */
  #tool;
  /** @type {Browser | undefined} */
  #browser;
  /** @type {Page | undefined} */
  #page;
  /** @type {{page: Page, problems: string[]}[]} */
  #opened = [];

  get tool() {
    return this.#tool ?? assert.fail('The tool is not running');
  }

  /** The shared page. */
  get page() {
    return this.#page ?? assert.fail('The console is not open');
  }

  /** @param {string[]} options further options of `up` */
  async start(options) {
    const results = await Promise.allSettled([
      Tool.start(options).then((tool) => (this.#tool = tool)),
      launchBrowser().then((browser) => (this.#browser = browser)),
    ]);
    for (const result of results) if (result.status === 'rejected') throw result.reason;
    this.#page = await this.open();
  }

  /**
   * Opens a further page, which is closed after the current test.
   *
   * @param {BrowserContextOptions & {url?: string}} [options]
   */
  async open({ url = this.tool.consoleUrl, ...options } = {}) {
    const opened = await openPage(this.#browser ?? assert.fail('The browser is not running'), url, options);
    this.#opened.push(opened);
    return opened.page;
  }

  /** Resets the deployment, and waits until the shared page has closed its menu and cleared its panels as a result. */
  async reset() {
    await this.tool.api('POST', '/v1/reset');
    await stateShown(this.page);
  }

  /** Closes all pages but the shared one, and fails if any page had a problem since the last check. */
  async check() {
    const problems = this.#opened.flatMap((opened) => opened.problems.splice(0));
    await Promise.all(this.#opened.splice(1).map(({ page }) => page.context().close()));
    assert.deepEqual(problems, []);
  }

  async stop() {
    try {
      await this.#browser?.close();
    } finally {
      await this.#tool?.stop();
    }
  }
}

/**
 * Registers the hooks that start a harness before the tests of a file, check it after each test, and stop it.
 *
 * @param {string[]} [options] further options of `up`
 */
export function useConsole(options = []) {
  const harness = new Harness();
  before(() => harness.start(options));
  afterEach(() => harness.check());
  after(() => harness.stop());
  return harness;
}
