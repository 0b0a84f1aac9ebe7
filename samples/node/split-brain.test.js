import assert from 'node:assert/strict';
import {test} from 'node:test';
import {Cluster} from 'ioredis';
import {jar, up} from './clusterjar.js';

test('a split brain loses an acknowledged write', {timeout: 120_000}, async t => {
  const {addresses, call, stop} = await up(jar, '--masters', '3', '--replicas', '1');
  const clients = [];
  const connect = seeds => {
    const client = new Cluster(seeds.map(address => `redis://${address}`));
    clients.push(client);
    return client;
  };
  t.after(() => {
    clients.forEach(client => client.disconnect());
    return stop();
  });

  // With a frozen clock, no timeout passes until the test advances it.
  await call('PUT', '/v1/clock', {frozen: true});
  const {master} = await call('GET', `/v1/keys/owner?key=${encodeURIComponent('cart:42')}`);

  // The shop connects through a client view that is on the master's side of any partition.
  const view = await call('PUT', '/v1/clients/shop', {placeWith: master});
  const shop = connect(view.addresses);
  await shop.set('cart:42', 'book');
  await call('POST', '/v1/await', {condition: 'replicated'});

  // The isolated master still acknowledges the write, but its replica never receives it.
  const {fault} = await call('POST', '/v1/faults', {kind: 'isolate', a: [master]});
  assert.equal(await shop.set('cart:42', 'book, lamp'), 'OK');

  // The majority promotes the replica. After the partition, the old master copies the new master's data.
  await call('POST', '/v1/await', {condition: 'master-changed', key: 'cart:42', node: master, fastForward: true});
  await call('DELETE', `/v1/faults/${fault.id}`);
  await call('POST', '/v1/await', {condition: 'converged', fastForward: true});

  assert.equal(await connect(addresses).get('cart:42'), 'book');
  const {writes} = await call('GET', '/v1/lost-writes');
  assert.deepEqual(writes.map(({key, client, node}) => ({key, client, node})),
    [{key: 'cart:42', client: 'shop', node: master}]);
});
