// Keyboard navigation on the stage: it is one tab stop, and the arrow keys move between nodes and clients.
import { centerOf } from './geometry.js';

/** @type {Record<string, [number, number] | undefined>} */
const DIRECTIONS = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] };
/** A neighbor in the same row or column is preferred to a nearer one beside it. */
const SIDEWAYS_PENALTY = 4;

/**
 * Returns the buttons of all nodes and clients.
 * @param {HTMLElement} stage
 */
export function cardsIn(stage) {
  return [...stage.querySelectorAll('button')];
}

/**
 * Handles the arrow keys, and returns the function to call after cards were added or removed.
 * @param {HTMLElement} stage
 */
export function enableArrowKeys(stage) {
  /** @type {EventTarget | null} */
  let current = null;
  const updateTabStop = () => {
    const cards = cardsIn(stage);
    const stop = cards.find(card => card === current) ?? cards[0];
    for (const card of cards) {
      if (card.tabIndex !== (card === stop ? 0 : -1)) card.tabIndex = card === stop ? 0 : -1;
    }
  };
  stage.addEventListener('focusin', event => {
    current = event.target;
    updateTabStop();
  });
  stage.addEventListener('keydown', event => {
    const direction = DIRECTIONS[event.key];
    if (!direction || event.altKey || event.metaKey || !(event.target instanceof HTMLElement)) return;
    event.preventDefault();
    const origin = centerOf(event.target.getBoundingClientRect());
    const candidates = cardsIn(stage).map(card => {
      const { x, y } = centerOf(card.getBoundingClientRect());
      const ahead = (x - origin.x) * direction[0] + (y - origin.y) * direction[1];
      const sideways = Math.abs((x - origin.x) * direction[1] + (y - origin.y) * direction[0]);
      return { card, ahead, cost: ahead + SIDEWAYS_PENALTY * sideways };
    });
    candidates.filter(candidate => candidate.ahead > 1).sort((x, y) => x.cost - y.cost)[0]?.card.focus();
  });
  return updateTabStop;
}
