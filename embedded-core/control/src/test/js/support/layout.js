// Measures the page, to find controls and text that a user cannot see or reach.
import assert from 'node:assert/strict';
import { waitFor } from './wait.js';

/** @import { Page } from 'playwright-core' */

export const WINDOWS = [{ width: 390, height: 844 }, { width: 720, height: 900 }, { width: 1440, height: 860 }];

/**
 * Waits until nothing is clipped and the page does not scroll sideways. A failure lists the offending elements.
 *
 * @param {Page} page
 */
export async function assertNothingClipped(page) {
  let problems = [];
  await waitFor('the layout', async () => (problems = await page.evaluate(findProblems)).length === 0)
    .catch(error => assert.fail(`${error.message} at ${page.viewportSize().width} px:\n${problems.join('\n')}`));
}

/** Runs in the browser. */
function findProblems() {
  /** The minimum size of a target in WCAG 2.2, which applies to phones here. */
  const minTargetPx = innerWidth < 600 ? 24 : 0;
  const root = document.documentElement;
  const problems = root.scrollWidth > root.clientWidth ? [`the page is ${root.scrollWidth} px wide`] : [];
  const controls = 'button, select, textarea, input:not([type=checkbox])';
  const labels = '.title b, .segments [role=listitem], #slot-summary, #health, #legend span, .panel h2, #popover label';
  for (const element of document.querySelectorAll(`${controls}, ${labels}, .panel, #popover, dialog`)) {
    if (!element.checkVisibility({ visibilityProperty: true, contentVisibilityAuto: true })) continue;
    const report = problem => problems.push(`${element.localName} "${element.textContent.slice(0, 40)}" ${problem}`);
    const box = element.getBoundingClientRect();
    const container = element.parentElement.closest('.panel, #popover, dialog') ?? root;
    const bounds = container.getBoundingClientRect();
    if (box.left < bounds.left - 1 || box.right > bounds.right + 1) report('extends beyond its container');
    if (element.matches('#popover, dialog') && (box.top < 0 || box.bottom > innerHeight + 1)) report('is too high');
    const hasText = !element.matches('select, input, textarea') && element.clientWidth > 0;
    if (hasText && element.scrollWidth > element.clientWidth + 1) report('is cut off');
    if (element.matches(controls) && Math.min(box.width, box.height) < minTargetPx) report('is too small to touch');
  }
  return problems;
}
