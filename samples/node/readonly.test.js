import assert from 'node:assert/strict';
import {test} from 'node:test';
import {Redis} from 'ioredis';
import {jar, up} from './clusterjar.js';

/** Returns a client that connected to the primary endpoint before a planned failover. */
async function connectAndFailOver(t, options) {
  const {endpointAddresses, call, stop} = await up(jar,
    '--standalone', '--replicas', '1', '--managed-failover', '10s', '--stable-endpoints', '5s');
  const redis = new Redis(`redis://${endpointAddresses['primary-endpoint']}`, options);
  t.after(() => {
    redis.disconnect();
    return stop();
  });
  await redis.set('cart:42', 'book');

  // After its lag of 5 seconds, the endpoint leads to the new master. Open connections stay on the old one.
  await call('POST', '/v1/failover', {});
  await call('POST', '/v1/clock/advance', {duration: '1m'});
  return redis;
}

test('by default, ioredis keeps writing to the demoted master', {timeout: 120_000}, async t => {
  const redis = await connectAndFailOver(t, {});

  await assert.rejects(redis.set('cart:42', 'book, lamp'), /READONLY/);
  // A retry uses the same connection. Reads succeed, so a health check passes.
  await assert.rejects(redis.set('cart:42', 'book, lamp'), /READONLY/);
  assert.equal(await redis.get('cart:42'), 'book');
});

test('with reconnectOnError, ioredis follows the endpoint', {timeout: 120_000}, async t => {
  const redis = await connectAndFailOver(t, {
    // 2 reconnects and sends the rejected command again.
    reconnectOnError: error => error.message.startsWith('READONLY') ? 2 : false,
  });

  assert.equal(await redis.set('cart:42', 'book, lamp'), 'OK');
  assert.equal(await redis.get('cart:42'), 'book, lamp');
});
