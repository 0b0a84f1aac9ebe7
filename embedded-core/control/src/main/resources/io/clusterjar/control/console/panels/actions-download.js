// Saves a response of the API as a file. A plain link cannot do this, because it cannot carry the token in a header.
import { send } from '../api.js';
import { h } from '../dom.js';
import { showNotice } from '../notice.js';

const REVOKE_AFTER_MS = 60_000;

/**
 * Downloads a route of the shown deployment, or shows the error.
 * @param {string} path
 * @param {string} fileName
 */
export async function download(path, fileName) {
  try {
    const content = await (await send('GET', path)).blob();
    const url = URL.createObjectURL(new Blob([content], { type: 'application/octet-stream' }));
    h('a', { href: url, download: fileName }).click();
    setTimeout(() => URL.revokeObjectURL(url), REVOKE_AFTER_MS);
  } catch (error) {
    showNotice(`Cannot download ${fileName}: ${error instanceof Error ? error.message : error}`);
  }
}
