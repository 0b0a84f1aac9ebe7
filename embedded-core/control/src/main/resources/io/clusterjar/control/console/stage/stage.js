// The topology panel: connects the slot strip, cards, links and gestures to the store.
import { menuButton } from '../controls.js';
import { h, setAttributes, setText } from '../dom.js';
import { listOf } from '../format.js';
import { openClientMenu } from '../menus/client.js';
import { openLinkMenu } from '../menus/link.js';
import { openNodeMenu } from '../menus/node.js';
import { openPartitionMenu, partition } from '../menus/partition.js';
import { subscribe } from '../store.js';
import { clientsOnStage, endpointsOf, groupsOf } from '../topology.js';
import { readPalette } from './canvas.js';
import { createCards } from './cards.js';
import { listenForDrags, positionIn, sidesOf } from './drag.js';
import { createFooter } from './footer.js';
import { distanceTo } from './geometry.js';
import { cardsIn, enableArrowKeys } from './keyboard.js';
import { layOut } from './layout.js';
import { networkOf } from './network.js';
import { createSlotStrip } from './slots.js';
import { createTraffic } from './traffic.js';
import { drawWires } from './wires.js';

/** @import { State } from '../types.js' */
/** @import { Line } from './geometry.js' */
/** @import { Layout } from './layout.js' */
/** @import { Network, Wire } from './network.js' */

const LINK_HIT_DISTANCE_PX = 7;

/** @param {HTMLElement} panel */
export function mountStage(panel) {
  const view = new Stage(panel);
  subscribe((state, replaced) => view.show(state, replaced));
}

class Stage {
  /** @type {{state: State, layout: Layout, network: Network} | null} */
  #scene = null;
  /** @type {{endpoint: string | null, wire: Wire | null, dragged: Line | null}} */
  #pointer = { endpoint: null, wire: null, dragged: null };
  #palette = readPalette();
  #strip = createSlotStrip();
  #footer = createFooter();
  #wireCanvas = h('canvas', { 'aria-hidden': true });
  #stage = h('div', { 'id': 'stage', 'role': 'group', 'aria-label': 'Nodes and clients. Use the arrow keys to move.' });
  #viewport = h('div', { id: 'viewport', tabindex: -1 }, this.#stage);
  #preview = h('div', { id: 'preview', hidden: true });
  #updateTabStop = enableArrowKeys(this.#stage);
  #renderCards;
  #updateTraffic;

  /** @param {HTMLElement} panel */
  constructor(panel) {
    const [groups, islands, nodes, clients] = [h('div'), h('div'), h('div'), h('div')];
    const trafficCanvas = h('canvas', { 'id': 'traffic', 'aria-hidden': true });
    this.#renderCards = createCards(groups, islands, nodes, clients);
    this.#updateTraffic = createTraffic(trafficCanvas);
    this.#stage.append(groups, this.#wireCanvas, trafficCanvas, islands, nodes, clients);
    const partitionButton = menuButton('Partition…', openPartitionMenu, 'Choose the two sides from a list');
    panel.append(h('div', { class: 'panel-head' }, this.#strip.element, this.#strip.caption, partitionButton),
      this.#viewport, this.#footer.element, this.#preview);
    this.#listen();
  }

  /**
   * @param {State} state
   * @param {boolean} replaced
   */
  show(state, replaced) {
    const { layout, network } = this.#render({ ...state, clients: clientsOnStage(state) });
    this.#updateTraffic(state.links, network, layout, this.#palette, replaced);
  }

  #listen() {
    const stage = this.#stage;
    listenForDrags(stage, {
      preview: line => {
        this.#pointer.dragged = line;
        this.#draw();
      },
      drop: line => {
        const sides = this.#scene && sidesOf(this.#scene.state, this.#scene.layout, line);
        if (sides?.a.length && sides.b.length) void partition(sides.a, sides.b);
      },
      click: event => {
        const wire = this.#wireAt(event);
        if (wire) openLinkMenu(wire.from, wire.to, new DOMRect(event.clientX, event.clientY, 0, 0));
      },
    });
    stage.addEventListener('click', event => {
      const card = cardOf(event);
      const name = card?.dataset['endpoint'];
      if (card && name !== undefined) (card.classList.contains('node') ? openNodeMenu : openClientMenu)(name, card);
    });
    stage.addEventListener('pointermove', event => {
      if (event.buttons === 0) this.#highlight(cardOf(event), cardOf(event) ? null : this.#wireAt(event));
    });
    stage.addEventListener('pointerleave', () => this.#highlight(null, null));
    stage.addEventListener('focusin', event => this.#highlight(cardOf(event), null));
    stage.addEventListener('focusout', () => this.#highlight(null, null));
    // Rendering can resize the viewport, which an observer must not do in the same frame.
    new ResizeObserver(() => requestAnimationFrame(() => this.#scene && this.#render(this.#scene.state)))
      .observe(this.#viewport);
    window.addEventListener('themechange', () => {
      this.#palette = readPalette();
      this.#draw();
    });
  }

  /** @param {State} state */
  #render(state) {
    const groups = groupsOf(state);
    // In a small window, layout.css gives the viewport a minimum height and lets it grow.
    const minHeight = parseFloat(getComputedStyle(this.#viewport).minHeight);
    const { clientWidth, clientHeight } = this.#viewport;
    const layout = layOut(groups, state.clients, clientWidth, minHeight || clientHeight, minHeight > 0);
    const network = networkOf(state, layout, this.#pointer.endpoint);
    this.#scene = { state, layout, network };
    this.#stage.style.height = `${layout.height}px`;
    setAttributes(this.#stage, {
      'data-arrangement': layout.arrangement, 'data-titled': layout.titled,
      'data-lines': layout.cards.lines, 'data-width': layout.cards.width,
    });
    this.#strip.update(state, groups);
    this.#footer.update(state);
    this.#renderCards(state, groups, layout, network);
    this.#updateTabStop();
    this.#draw();
    return this.#scene;
  }

  #draw() {
    if (!this.#scene) return;
    const { state, layout, network } = this.#scene;
    drawWires(this.#wireCanvas, layout, network, this.#palette, this.#pointer);
    const sides = this.#pointer.dragged && sidesOf(state, layout, this.#pointer.dragged);
    const valid = sides && sides.a.length > 0 && sides.b.length > 0;
    for (const card of cardsIn(this.#stage)) {
      const name = card.dataset['endpoint'] ?? '';
      setAttributes(card, { 'data-side': valid && (sides.a.includes(name) ? 'A' : sides.b.includes(name) && 'B') });
    }
    this.#preview.hidden = !sides;
    setText(this.#preview, valid
      ? `Release to partition A (${listOf(sides.a)}) from B (${listOf(sides.b)}). Esc cancels.`
      : 'Drag the line between nodes. A client stays with its node.');
  }

  /**
   * @param {HTMLElement | null} card
   * @param {Wire | null} wire
   */
  #highlight(card, wire) {
    const endpoint = card?.dataset['endpoint'] ?? null;
    if (!this.#scene || (endpoint === this.#pointer.endpoint && wire === this.#pointer.wire)) return;
    if (endpoint !== this.#pointer.endpoint) {
      this.#scene.network = networkOf(this.#scene.state, this.#scene.layout, endpoint);
    }
    Object.assign(this.#pointer, { endpoint, wire });
    setAttributes(this.#stage,
      { 'data-over-link': wire !== null, 'title': wire && `${wire.from} ↔ ${wire.to}: click to slow this link` });
    this.#draw();
  }

  /** @param {MouseEvent} event */
  #wireAt(event) {
    const point = positionIn(this.#stage, event);
    const endpoints = new Set(this.#scene && endpointsOf(this.#scene.state));
    // Where links cross, the thick replication link wins.
    const hits = (this.#scene?.network.wires ?? [])
      .filter(wire => endpoints.has(wire.from) && endpoints.has(wire.to))
      .map(wire => ({ wire, distance: distanceTo(wire.curve, point) - (wire.plane === 'replication' ? 1 : 0) }))
      .filter(hit => hit.distance < LINK_HIT_DISTANCE_PX);
    return hits.sort((x, y) => x.distance - y.distance)[0]?.wire ?? null;
  }
}

/** @param {Event} event */
function cardOf(event) {
  return event.target instanceof Element ? event.target.closest('button') : null;
}
