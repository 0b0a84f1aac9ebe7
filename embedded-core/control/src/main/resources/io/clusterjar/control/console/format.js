// Formats numbers and times for display.

const MAX_LISTED = 4;
const GROUPED = new Intl.NumberFormat('en');
const COMPACT = new Intl.NumberFormat('en', { notation: 'compact', maximumSignificantDigits: 3 });

/**
 * Formats cluster time as `mm:ss.t`, with hours and days when needed.
 * @param {number} timeMs
 */
export function formatTime(timeMs) {
  const days = Math.floor(timeMs / 86_400_000);
  const time = new Date(timeMs % 86_400_000).toISOString().slice(timeMs < 3_600_000 ? 14 : 11, 21);
  return days > 0 ? `${days}d ${time}` : time;
}

/**
 * Formats a count in at most five characters.
 * @param {number} count
 */
export function formatCount(count) {
  return (count < 10_000 ? GROUPED : COMPACT).format(count);
}

/** @param {number} bytes */
export function formatBytes(bytes) {
  if (bytes < 1000) return `${bytes} B`;
  return bytes < 1e6 ? `${Math.round(bytes / 1e3)} kB` : `${Math.round(bytes / 1e6)} MB`;
}

/**
 * Formats a count with its noun, such as "1 key" or "2 keys".
 * @param {number} count
 * @param {string} noun
 */
export function plural(count, noun) {
  return `${formatCount(count)} ${noun}${count === 1 ? '' : 's'}`;
}

/**
 * Lists the first few items and counts the others.
 * @param {string[]} items
 */
export function listOf(items) {
  const more = items.length - MAX_LISTED;
  return items.slice(0, MAX_LISTED).join(', ') + (more > 0 ? ` and ${more} more` : '');
}
