// Parses a recording in slices, so that several megabytes of JSON Lines do not block the page.

const SLICE_CHARS = 256 * 1024;

/**
 * Reads a response in the JSON Lines format.
 * @param {Response} response
 * @returns {Promise<unknown[]>}
 */
export async function readRecords(response) {
  const text = await response.text();
  const records = [];
  let sliceStart = 0;
  for (let start = 0; start < text.length;) {
    const newline = text.indexOf('\n', start);
    const end = newline < 0 ? text.length : newline;
    if (end > start) records.push(JSON.parse(text.slice(start, end)));
    start = end + 1;
    if (start - sliceStart > SLICE_CHARS) {
      await new Promise(resolve => setTimeout(resolve));
      sliceStart = start;
    }
  }
  return records;
}
