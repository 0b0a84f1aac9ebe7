// Tests the stage's layout and geometry for shapes that the browser tests do not start.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { centerOf, isOnSideA } from '../../main/resources/io/clusterjar/control/console/stage/geometry.js';
import { layOut } from '../../main/resources/io/clusterjar/control/console/stage/layout.js';
import { networkOf } from '../../main/resources/io/clusterjar/control/console/stage/network.js';
import { groupsOf, slotRanges } from '../../main/resources/io/clusterjar/control/console/topology.js';

/** The size of the stage in a window of 1366 x 768. */
const [WIDTH, HEIGHT] = [968, 380];

function cluster(masters, replicas, clients = 0) {
  const nodes = Array.from({ length: masters * (replicas + 1) }, (_, i) => ({
    name: `node-${i + 1}`, type: 'redis', state: 'running', shard: i % masters,
    role: i < masters ? 'master' : 'replica', master: i < masters ? null : `node-${i % masters + 1}`,
  }));
  return {
    kind: 'cluster', nodes, faults: [], links: [],
    clients: Array.from({ length: clients }, (_, i) =>
      ({ name: `client-${i}`, view: true, placedWith: i % 3 ? null : 'node-1' })),
  };
}

const isolation = a => ({ linkEffect: 'blocks', a, b: [], planes: ['client', 'bus', 'replication'], oneWay: false });
const layoutOf = (state, width = WIDTH) => layOut(groupsOf(state), state.clients, width, HEIGHT, width < WIDTH);
const overlap = (a, b) => a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

test('shouldPlaceEveryEndpointWithoutOverlapWhenTheShapeVaries', () => {
  for (const [masters, replicas] of [[1, 0], [1, 5], [1, 30], [3, 0], [3, 2], [6, 1], [10, 1], [25, 3], [50, 1]]) {
    for (const [clients, width] of [0, 2, 7, 40].flatMap(count => [302, 372, 702, WIDTH].map(px => [count, px]))) {
      const state = cluster(masters, replicas, clients);
      const layout = layoutOf(state, width);
      const boxes = [...layout.endpoints.values()];
      const shape = `masters=${masters} replicas=${replicas} clients=${clients} width=${width}`;
      assert.equal(boxes.length, state.nodes.length + clients, shape);
      for (const [i, box] of boxes.entries()) {
        assert.ok(box.x >= 0 && box.y >= 0 && box.x + box.width <= width && box.y + box.height <= layout.height, shape);
        assert.ok(!boxes.slice(0, i).some(other => overlap(box, other)), shape);
      }
    }
  }
});

test('shouldFitWithoutScrollingAndDrawNoMeshWhenThereAreHundredNodes', () => {
  for (const [masters, replicas] of [[100, 0], [50, 1], [25, 3]]) {
    const state = cluster(masters, replicas, 2);
    const layout = layoutOf(state);
    assert.equal(layout.height, HEIGHT);
    assert.equal(networkOf(state, layout, null).wires.filter(wire => wire.plane === 'bus').length, 0);
    assert.equal(networkOf(state, layout, 'node-2').wires.filter(wire => wire.plane === 'bus').length, 99 - replicas);
  }
});

test('shouldDrawALineAndCutOnlyCrossingLinksWhenANodeIsIsolatedWithItsClient', () => {
  const state = { ...cluster(3, 1, 1), faults: [isolation(['node-1'])] };
  const layout = layoutOf(state);
  const { partitions, wires } = networkOf(state, layout, null);
  const inside = [...layout.endpoints].filter(([, box]) => isOnSideA(partitions[0], centerOf(box)));
  assert.deepEqual(inside.map(([name]) => name), ['node-1', 'client-0']);
  assert.deepEqual(wires.filter(wire => wire.cutAt !== null).map(wire => `${wire.from} ${wire.to}`).sort(),
    [2, 3, 4, 5, 6].map(peer => `node-1 node-${peer}`));
});

test('shouldEncloseExactlyTheSmallerSideWhenNoLineSeparatesIt', () => {
  const side = ['node-2', 'node-8', 'node-9', 'node-10', 'node-24', 'node-27'];
  const state = { ...cluster(15, 1), faults: [isolation(side)] };
  for (const width of [372, 702, WIDTH]) {
    const layout = layoutOf(state, width);
    const { partitions, islands } = networkOf(state, layout, null);
    const enclosed = [...layout.endpoints].filter(([, box]) => islands.some(island => overlap(island, box)));
    assert.deepEqual(partitions, []);
    assert.deepEqual(enclosed.map(([name]) => name).sort(), side.toSorted());
    assert.ok(islands.length < side.length, `islands=${islands.length}`);
  }
});

test('shouldMarkLinksButCutOffNoNodeWhenSomeTrafficStillPasses', () => {
  for (const change of [{ oneWay: true }, { planes: ['bus'] }, { b: ['node-2'] }, { a: [] }]) {
    const state = { ...cluster(3, 1), faults: [{ ...isolation(['node-1']), ...change }] };
    const { partitions, islands, wires } = networkOf(state, layoutOf(state), null);
    assert.deepEqual([partitions, islands], [[], []], JSON.stringify(change));
    assert.ok(wires.some(wire => wire.cutAt !== null), JSON.stringify(change));
  }
});

test('shouldGiveNoShardARedOrAmberHueWhenThereAreMany', () => {
  assert.deepEqual(groupsOf(cluster(100, 0)).filter(({ hue }) => hue < 75 || hue > 285), []);
});

test('shouldFindContestedAndUnownedSlotsWhenClaimsOverlap', () => {
  const state = cluster(2, 0);
  state.nodes[0].slots = [[0, 99], [100, 199]];
  state.nodes[1].slots = [[150, 16000]];
  assert.deepEqual(slotRanges(state).map(({ from, to, owners }) => [from, to, owners.length]),
    [[0, 99, 1], [100, 149, 1], [150, 199, 2], [200, 16000, 1], [16001, 16383, 0]]);
});
