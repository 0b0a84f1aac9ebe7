import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { chromium } from 'playwright-core';
import { TIMEOUT_MS } from './wait.js';

/** @import { Browser, BrowserContextOptions } from 'playwright-core' */

const FLAGS = [
  '--disable-gpu',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  '--no-first-run',
];

/** Launches the browser named by `CLUSTERJAR_BROWSER`, or `chromium` from the PATH, without a window. */
export function launchBrowser() {
  const name = process.env.CLUSTERJAR_BROWSER || 'chromium';
  const onPath = (process.env.PATH ?? '').split(delimiter).map((directory) => join(directory, name));
  const executablePath = [name, ...onPath].find((path) => existsSync(path));
  if (!executablePath) throw new Error(`Cannot find the browser ${name}. Install Chromium or set CLUSTERJAR_BROWSER.`);
  return chromium.launch({ executablePath, args: FLAGS, timeout: TIMEOUT_MS });
}

/**
 * Opens a page in a new context. `problems` collects uncaught errors, logged errors, violations of the content security
 * policy, 5xx responses and requests to other origins, from all frames.
 *
 * @param {Browser} browser
 * @param {string} url
 * @param {BrowserContextOptions} [options]
 */
export async function openPage(browser, url, options = {}) {
  const { origin } = new URL(url);
  const context = await browser.newContext({
    viewport: { width: 1440, height: 860 },
    colorScheme: 'light',
    permissions: ['clipboard-read', 'clipboard-write'],
    ...options,
  });
  context.setDefaultTimeout(TIMEOUT_MS);
  /** @type {string[]} */
  const problems = [];
  context.on('weberror', (event) => problems.push(`Page error: ${event.error().stack}`));
  context.on('console', (message) => {
    // Chromium logs policy violations as errors. It also logs every 4xx response, which tests provoke on purpose.
    const failedRequest = message.text().startsWith('Failed to load resource');
    if (message.type() === 'error' && !failedRequest) problems.push(`Logged error: ${message.text()}`);
  });
  context.on('request', (request) => {
    const target = new URL(request.url());
    if (target.protocol !== 'data:' && target.origin !== origin) problems.push(`Foreign request: ${target}`);
  });
  context.on('response', (response) => {
    if (response.status() >= 500) problems.push(`Status ${response.status()}: ${response.url()}`);
  });
  const page = await context.newPage();
  await page.goto(url);
  return { page, problems };
}
