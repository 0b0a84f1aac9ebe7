// Steps on the console's page that several tests and the scripts share.
import { readFile } from 'node:fs/promises';

/** @import { Locator, Page } from 'playwright-core' */

/**
 * @param {Page | Locator} scope
 * @param {string} name
 */
export function button(scope, name) {
  return scope.getByRole('button', { name, exact: true });
}

/**
 * Waits until the page shows a state that the server reported after this call.
 *
 * @param {Page} page
 */
export async function stateShown(page) {
  // Polls never overlap, so a poll implies that the previous one is shown. The first one seen may predate this call.
  for (let i = 0; i < 3; i++) await page.waitForRequest(request => new URL(request.url()).pathname === '/v1/state');
}

/**
 * Waits until every action and the poll that follows it have ended. Until then, the action's button ignores clicks.
 *
 * @param {Page} page
 */
export function actionsEnded(page) {
  return page.locator('button[aria-busy=true]').first().waitFor({ state: 'detached' });
}

/**
 * Presses a button and returns the file that it downloads.
 *
 * @param {Locator} trigger
 */
export async function downloadFrom(trigger) {
  const [download] = await Promise.all([trigger.page().waitForEvent('download'), trigger.press('Enter')]);
  return { name: download.suggestedFilename(), text: await readFile(await download.path(), 'utf8') };
}

/**
 * Waits until the demo panel is idle and shows a demo with a number of completed steps.
 *
 * @param {Page} page
 * @param {string} name
 * @param {number} completed
 */
export function demoShown(page, name, completed) {
  return page.locator(`#demo-panel[data-demo="${name}"]:not([data-pending]) h2`)
    .filter({ hasText: `Demo ${completed}/` }).waitFor();
}

/**
 * Starts a demo from the chooser, which leaves the keyboard focus on "Next step".
 *
 * @param {Page} page
 * @param {string} name
 */
export async function startDemo(page, name) {
  await page.locator('#demo-panel select').selectOption(name);
  await button(page.locator('#demo-panel'), 'Start demo').press('Enter');
  await demoShown(page, name, 0);
}

/** @param {Page} page */
export async function exitDemo(page) {
  await button(page.locator('#demo-panel'), 'Exit').press('Enter');
  await page.locator('#demo-panel:not([data-demo], [data-pending])').waitFor();
}
