// Measures the console with 6 and with 100 nodes, during a failover with a writer. Run it with `npm run benchmark`.
import { availableParallelism, loadavg } from 'node:os';
import { launchBrowser, openPage } from '../support/browser.js';
import { Tool } from '../support/tool.js';
import { waitFor } from '../support/wait.js';

/** @import { Browser, Page } from 'playwright-core' */

const MASTER_COUNTS = [3, 50];
const STATE_REQUESTS = 20;
const MIN_CLICKS = 20;
/** The time between two clicks. It is part of the workload: a user does not click as fast as a script can. */
const CLICK_INTERVAL_MS = 500;

/** Runs in the page. Records frame intervals, long tasks, and the time from a click to the frame with its menu. */
function installProbes() {
  const probes = { frames: [], tasks: [], clicks: [] };
  window.probes = probes;
  new PerformanceObserver(list => probes.tasks.push(...list.getEntries().map(entry => entry.duration)))
    .observe({ type: 'longtask' });
  let clickedMs = null;
  window.addEventListener('pointerup', event => { clickedMs = event.timeStamp; }, { capture: true });
  let previousMs = null;
  requestAnimationFrame(function onFrame(nowMs) {
    if (previousMs !== null) probes.frames.push(nowMs - previousMs);
    previousMs = nowMs;
    if (clickedMs !== null && document.getElementById('popover')) {
      const startMs = clickedMs;
      clickedMs = null;
      // A task that a frame callback posts runs after that frame has been painted.
      setTimeout(() => probes.clicks.push(performance.now() - startMs));
    }
    requestAnimationFrame(onFrame);
  });
}

/**
 * @param {Page} page
 * @param {string} node
 */
async function openAndCloseMenu(page, node) {
  const clicks = await page.evaluate(() => window.probes.clicks.length);
  await page.locator(`#stage [data-endpoint="${node}"]`).click();
  await waitFor('the menu', () => page.evaluate(before => window.probes.clicks.length > before, clicks));
  await page.keyboard.press('Escape');
  await page.waitForTimeout(CLICK_INTERVAL_MS);
}

/**
 * Returns a function that reads the CPU time of the page's main thread since this call, in seconds.
 *
 * @param {Page} page
 */
async function startCpuMeter(page) {
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  return async () => (await session.send('Performance.getMetrics')).metrics
    .find(metric => metric.name === 'TaskDuration').value;
}

/** @param {Tool} tool */
async function timeStateRequests(tool) {
  const durations = [];
  let bytes = 0;
  for (let i = 0; i < STATE_REQUESTS; i++) {
    const startMs = performance.now();
    const response = await fetch(`${tool.url}/v1/state`, { headers: { Authorization: `Bearer ${tool.token}` } });
    if (!response.ok) throw new Error(`GET /v1/state returned ${response.status}`);
    bytes = (await response.arrayBuffer()).byteLength;
    durations.push(performance.now() - startMs);
  }
  return { durations, bytes };
}

/**
 * @param {number[]} values
 * @param {...number} fractions
 */
function percentiles(values, ...fractions) {
  const sorted = values.toSorted((a, b) => a - b);
  return fractions.map(fraction => Math.round(sorted[Math.ceil(fraction * sorted.length) - 1])).join(' / ');
}

/**
 * @param {Browser} browser
 * @param {number} masters
 */
async function measure(browser, masters) {
  const tool = await Tool.start(['--masters', String(masters), '--replicas', '1', '--seed', '1']);
  try {
    const { page, problems } = await openPage(browser, tool.consoleUrl);
    await page.frameLocator('#timeline-panel iframe').locator('.lane, .group').first().waitFor();
    const owner = await tool.api('GET', '/v1/keys/owner?key=benchmark');
    const [replica] = owner.replicas;
    await tool.api('PUT', '/v1/clients/writer/writer', { key: 'benchmark' });

    const cpuSeconds = await startCpuMeter(page);
    await page.evaluate(installProbes);
    const startMs = performance.now();
    await tool.api('POST', '/v1/faults', { kind: 'crash', node: owner.master });
    const promoted = page.locator(`#stage [data-endpoint="${replica}"][data-role=master]`);
    let clicks = 0;
    await waitFor(`the page to show ${replica} as a master`, async () => {
      await openAndCloseMenu(page, replica);
      return ++clicks >= MIN_CLICKS && await promoted.count() > 0;
    });
    const probes = await page.evaluate(() => window.probes);
    const seconds = (performance.now() - startMs) / 1000;
    const cpuShare = await cpuSeconds() / seconds;

    const state = await timeStateRequests(tool);
    const recording = await tool.api('GET', '/v1/timeline?format=jsonl');
    await page.context().close();
    if (problems.length > 0) throw new Error(problems.join('\n'));
    return {
      'measured for, s': Math.round(seconds),
      'main thread CPU, %': Math.round(cpuShare * 100),
      'frames per second': Math.round(probes.frames.length / seconds),
      'frame interval, ms (p50 / p99 / max)': percentiles(probes.frames, 0.5, 0.99, 1),
      'tasks over 50 ms': probes.tasks.length,
      'longest task, ms': probes.tasks.length > 0 ? Math.round(Math.max(...probes.tasks)) : '< 50',
      'click to menu, ms (p50 / max)': percentiles(probes.clicks, 0.5, 1),
      'GET /v1/state, kB': Math.round(state.bytes / 1000),
      'GET /v1/state, ms (p50 / max)': percentiles(state.durations, 0.5, 1),
      'recording, kB': Math.round(recording.length / 1000),
    };
  } finally {
    await tool.stop();
  }
}

const browser = await launchBrowser();
try {
  const table = {};
  for (const masters of MASTER_COUNTS) {
    for (const [name, value] of Object.entries(await measure(browser, masters))) {
      (table[name] ??= {})[`${masters * 2} nodes`] = value;
    }
  }
  console.log(`Chromium ${browser.version()} without a GPU, ${availableParallelism()} cores,`,
    `load average ${loadavg()[0].toFixed(1)}`);
  console.table(table);
} finally {
  await browser.close();
}
