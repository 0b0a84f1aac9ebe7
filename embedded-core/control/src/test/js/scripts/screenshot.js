// Regenerates console.png and timeline.png in docs/images, or in the directory given as the first argument.
// Run it with `npm run screenshot`.
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { launchBrowser, openPage } from '../support/browser.js';
import { button, demoShown, startDemo } from '../support/page.js';
import { Tool } from '../support/tool.js';
import { waitFor } from '../support/wait.js';

const DEMO = 'split-brain';
/** After this step, two masters claim the same slots and each has acknowledged writes that the other lacks. */
const LAST_STEP = 8;

const directory = process.argv[2] ?? fileURLToPath(new URL('../../../../../../docs/images', import.meta.url));
const tool = await Tool.start();
let browser;
try {
  browser = await launchBrowser();
  const { page, problems } = await openPage(browser, tool.consoleUrl);
  await button(page, 'Got it').click();
  await startDemo(page, DEMO);
  for (let step = 1; step <= LAST_STEP; step++) {
    await button(page, 'Next step').click();
    await demoShown(page, DEMO, step);
  }
  // The timeline needs some time after the election to show the contested slots.
  await tool.api('POST', '/v1/clock/advance?deployment=demo', { duration: '5s' });
  const { clock, actions } = await tool.api('GET', '/v1/state?deployment=demo');
  await page.locator('#actions-panel h2', { hasText: `Actions ${actions}` }).waitFor();
  const timeline = page.frameLocator('#timeline-panel iframe').locator('body');
  await waitFor('the timeline', async () => Number(await timeline.getAttribute('data-to')) >= clock.timeMs);
  await page.screenshot({ path: join(directory, 'console.png') });

  const { steps } = await tool.api('GET', '/v1/demo');
  for (let step = LAST_STEP; step < steps.length; step++) await tool.api('POST', '/v1/demo/next');
  await tool.api('POST', '/v1/clock/advance?deployment=demo', { duration: '3s' });
  const timelinePage = await browser.newPage({ viewport: { width: 1720, height: 740 } });
  await timelinePage.setContent(await tool.api('GET', '/v1/timeline?format=html&deployment=demo'));
  await timelinePage.locator('body[data-ready]').waitFor();
  await timelinePage.screenshot({ path: join(directory, 'timeline.png') });
  if (problems.length > 0) throw new Error(problems.join('\n'));
  console.log(`Wrote console.png and timeline.png to ${directory}`);
} finally {
  await Promise.all([browser?.close(), tool.stop()]);
}
