// A node's menu: its details, process and network faults, failover, a writer and a command prompt.
import { request } from '../api.js';
import { actionButton, setAvailable } from '../controls.js';
import { h, setText } from '../dom.js';
import { formatBytes, listOf, plural } from '../format.js';
import { showNotice } from '../notice.js';
import { act, currentState, refresh } from '../store.js';
import { epochOf, reportersOf } from '../topology.js';
import { clientPath, setWriting } from './client.js';
import { openFaultMenu } from './fault.js';
import { openLinkMenu } from './link.js';
import { closePopover, openPopover } from './popover.js';
import { createPrompt } from './prompt.js';

/** @import { NodeInfo, State } from '../types.js' */

/**
 * @param {string} name
 * @param {HTMLElement} card
 */
export function openNodeMenu(name, card) {
  const path = `/v1/nodes/${encodeURIComponent(name)}`;
  const inject = (/** @type {object} */ fault) => act('POST', '/v1/faults', fault);
  const crash = actionButton('Crash', () => inject({ kind: 'crash', node: name }), { class: 'danger' });
  const pause = actionButton('Pause', () => inject({ kind: 'pause', node: name }));
  const resume = actionButton('Resume', () => act('POST', `${path}/resume`, {}));
  const restart = actionButton('Restart', () => act('POST', `${path}/restart`, {}));
  const isolate = actionButton('Isolate', () => inject({ kind: 'isolate', a: [name] }), { class: 'danger' });
  const slow = actionButton('Slow…', () => openLinkMenu(name, null, card), { title: 'Add latency to its links' });
  const failover = actionButton('Fail over', () => failOver(name));
  const writer = actionButton('Add writer', () => startWriter(name), { title: 'Start a writer beside this node' });
  const other = actionButton('Other fault…', () => openFaultMenu(card, [name]), { class: 'wide' });
  const subtitle = h('span', { class: 'muted' });
  const details = h('dl');
  let shownDetails = '';

  const update = (/** @type {State} */ state) => {
    const node = state.nodes.find(candidate => candidate.name === name);
    if (!node) return closePopover();
    setText(subtitle, `${node.state} · ${node.address}`);
    const rows = detailsOf(state, node);
    if (JSON.stringify(rows) !== shownDetails) {
      shownDetails = JSON.stringify(rows);
      details.replaceChildren(...rows.flatMap(([term, value]) => [h('dt', {}, term), h('dd', {}, value)]));
    }
    const replicated = state.nodes.some(other => other.master === name && other.state === 'running');
    setAvailable(crash, node.state !== 'down');
    setAvailable(pause, node.state === 'running');
    setAvailable(resume, node.state === 'paused');
    setAvailable(isolate, !state.faults.some(fault => fault.kind === 'isolate' && fault.a.join() === name));
    setAvailable(failover, node.role === 'replica' ? node.state === 'running' : replicated);
  };
  const buttons = h('div', { class: 'button-grid' },
    crash, pause, resume, restart, isolate, slow, failover, writer, other);
  // The details change in height, so they come last and never move a button under the pointer.
  openPopover({ title: name, subtitle, anchor: card, update, content: [buttons, createPrompt(name), details] });
}

/**
 * @param {State} state
 * @param {NodeInfo} node
 * @returns {string[][]} the term and value of each detail that applies to the node
 */
function detailsOf(state, node) {
  const replica = node.role === 'replica';
  const lag = node.lagBytes === null ? '' : `, lag ${formatBytes(node.lagBytes)}`;
  const role = replica ? `replica of ${node.master ?? 'an unknown master'}` : node.role ?? '';
  return [
    ['Role', [node.type === 'redis' ? role : node.type, epochOf(state, node)].filter(Boolean).join(', ')],
    ['Monitors', listOf(Object.entries(node.monitored ?? {}).map(([name, master]) => `${name}: ${master}`))],
    ['Data', node.keys === null ? '' : `${plural(node.keys, 'key')}, offset ${node.offset}${replica ? lag : ''}`],
    ['Slots', listOf((node.slots ?? []).map(([from, to]) => from === to ? `${from}` : `${from}–${to}`))],
    ['cluster_state', state.kind !== 'cluster' || node.clusterOk === null ? '' : node.clusterOk ? 'ok' : 'fail'],
    ['Suspects', listOf(node.suspects ?? [])],
    ['Marks as failed', listOf(node.seesFailed ?? [])],
    ['Suspected by', listOf(reportersOf(state, 'suspects').get(node.name) ?? [])],
    ['Marked failed by', listOf(reportersOf(state, 'seesFailed').get(node.name) ?? [])],
  ].filter(([, value]) => value !== '');
}

/**
 * Replaces a master. The button has no modes, so an error names the Redis command of a mode instead.
 * @param {string} node
 */
async function failOver(node) {
  try {
    await request('POST', '/v1/failover', { node });
  } catch (error) {
    const cluster = currentState()?.kind === 'cluster';
    showNotice((error instanceof Error ? error.message : String(error)).replace(/`mode=(\w+)`/g, (_, mode) =>
      `${cluster ? `CLUSTER FAILOVER ${mode.toUpperCase()}` : 'REPLICAOF NO ONE'} at the replica's prompt`));
  }
  await refresh();
}

/**
 * Places a new client with the node and starts its writer.
 * @param {string} node
 */
async function startWriter(node) {
  const state = currentState();
  const taken = new Set(state?.clients.map(client => client.name));
  let number = 1;
  while (taken.has(`writer-${number}`)) number++;
  const name = `writer-${number}`;
  if (await act('PUT', clientPath(name), { placeWith: node }) && !await setWriting(name, true)) {
    await act('DELETE', clientPath(name));
  }
}
