// Runs every demo to its verdict by keyboard, and checks the demo's nodes over their own sockets.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { demoShown, exitDemo, startDemo } from '../support/page.js';
import { sendCommand } from '../support/tool.js';

const OWNS_SECOND_SHARD = /myself,master.* 5461-10922/;

/** @param {import('../support/harness.js').Harness} harness */
export function storyTests(harness) {
  const redis = (node, ...command) => harness.tool.redis(node, command, { demo: true });
  const role = async node => (await redis(node, 'ROLE'))[0];
  const roles = (...nodes) => Promise.all(nodes.map(role));
  const sizes = (...nodes) => Promise.all(nodes.map(node => redis(node, 'DBSIZE')));
  const key = number => `{user}:client-a:${number}`;

  /** Asserts that node-2 and node-5 claim the same slots. Only the view of client-a reaches the isolated node-2. */
  async function assertSplitBrain(minorityKeys, majorityKeys) {
    const { clients } = await harness.tool.api('GET', '/v1/clients?deployment=demo');
    const isolated = clients.find(client => client.name === 'client-a').nodes['node-2'];
    assert.match(await sendCommand(isolated, ['CLUSTER', 'NODES']), OWNS_SECOND_SHARD);
    assert.match(await redis('node-5', 'CLUSTER', 'NODES'), OWNS_SECOND_SHARD);
    assert.equal(await sendCommand(isolated, ['DBSIZE']), minorityKeys);
    assert.equal(await redis('node-5', 'DBSIZE'), majorityKeys);
  }

  /** For each demo: the check after the step whose text matches `step`, and the check after the verdict. */
  const checks = {
    'lost-write': {
      step: /acknowledges one more write/,
      during: async () => assert.deepEqual(await sizes('node-2', 'node-5'), [11, 10]),
      async after() {
        assert.deepEqual(await roles('node-2', 'node-5'), ['slave', 'master']);
        assert.deepEqual(await sizes('node-2', 'node-5'), [10, 10]);
        assert.equal(await redis('node-5', 'EXISTS', key(10)), 1);
        assert.equal(await redis('node-5', 'EXISTS', key(11)), 0);
      },
    },
    'split-brain': {
      step: /two masters now claim/,
      during: () => assertSplitBrain(30, 10),
      async after() {
        assert.deepEqual(await roles('node-2', 'node-5'), ['slave', 'master']);
        assert.deepEqual(await sizes('node-2', 'node-5'), [20, 20]);
        assert.equal((await redis('node-5', 'KEYS', key('*'))).length, 10);
      },
    },
    'split-brain-min-replicas': {
      step: /two masters now claim/,
      during: () => assertSplitBrain(20, 10),
      async after() {
        assert.deepEqual(await redis('node-2', 'CONFIG', 'GET', 'min-replicas-to-write'),
          ['min-replicas-to-write', '1']);
        assert.deepEqual(await roles('node-2', 'node-5'), ['slave', 'master']);
        assert.deepEqual(await sizes('node-2', 'node-5'), [10, 10]);
      },
    },
    'majority': {
      step: /no replica is promoted/,
      async during() {
        assert.deepEqual(await roles('node-5', 'node-6'), ['slave', 'slave']);
        assert.match(await redis('node-1', 'CLUSTER', 'INFO'), /cluster_state:fail/);
      },
      async after() {
        assert.equal(await role('node-5'), 'master');
        assert.deepEqual(await sizes('node-5'), [20]);
        assert.match(await redis('node-1', 'CLUSTER', 'INFO'), /cluster_state:ok/);
      },
    },
    'manual-failover': {
      step: /lags behind/,
      during: async () => assert.deepEqual(await sizes('node-2', 'node-5'), [20, 10]),
      async after() {
        assert.deepEqual(await roles('node-2', 'node-5'), ['slave', 'master']);
        assert.deepEqual(await sizes('node-5'), [30]);
      },
    },
    'resharding': {
      step: /moves half/,
      during: () => assert.rejects(redis('node-2', 'GET', key(1)), /ASK 5474 /),
      async after() {
        assert.deepEqual(await sizes('node-1', 'node-2'), [20, 0]);
        await assert.rejects(redis('node-2', 'GET', key(1)), /MOVED 5474 /);
      },
    },
    'replica-migration': {
      step: /copies the data/,
      during: async () => assert.match(await redis('node-2', 'INFO', 'replication'), /connected_slaves:1\b/),
      async after() {
        await assert.rejects(redis('node-2', 'PING'), /ECONNREFUSED|ECONNRESET|closed/);
        const { master } = await harness.tool.api('GET', '/v1/keys/owner?key=user&deployment=demo');
        assert.match(await redis(master, 'CLUSTER', 'NODES'), OWNS_SECOND_SHARD);
        assert.deepEqual(await sizes(master), [20]);
      },
    },
    'sentinel-failover': {
      step: /still name node-1/,
      during: async () => assert.deepEqual(await roles('node-2', 'node-3'), ['slave', 'slave']),
      async after() {
        const [, port] = await redis('sentinel-1', 'SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'mymaster');
        const [ownRole, , masterPort] = await redis('node-1', 'ROLE');
        assert.deepEqual([ownRole, masterPort], ['slave', Number(port)]);
        assert.deepEqual((await roles('node-2', 'node-3')).sort(), ['master', 'slave']);
        assert.deepEqual(await sizes('node-1'), [20]);
      },
    },
  };

  test('shouldOfferExactlyTheTestedDemosWhenNoneIsRunning', async () => {
    const options = harness.page.locator('#demo-panel option');
    await options.first().waitFor({ state: 'attached' });

    assert.deepEqual(await options.evaluateAll(all => all.map(option => option.value)), Object.keys(checks));
  });

  for (const [name, check] of Object.entries(checks)) {
    test(`shouldReachTheExpectedVerdictWhenTheDemoRuns: ${name}`, async t => {
      const { page, tool } = harness;
      // Without a GPU, animating the messages competes with the demo for the CPU.
      await page.emulateMedia({ reducedMotion: 'reduce' });
      await startDemo(page, name);
      t.after(() => exitDemo(page));
      const texts = await page.locator('.demo-steps li > span').allTextContents();
      assert.equal(texts.filter(text => check.step.test(text)).length, 1, `One step must match ${check.step}`);

      for (const [index, text] of texts.entries()) {
        await page.keyboard.press('Enter');
        await demoShown(page, name, index + 1);
        if (check.step.test(text)) await check.during();
      }

      const { steps, verdict } = await tool.api('GET', '/v1/demo');
      assert.deepEqual(await page.locator('.demo-steps strong').allTextContents(), steps.map(step => step.result));
      assert.equal(await page.locator('.demo-verdict').innerText(), `Verdict: ${verdict.text}`);
      await check.after();
    });
  }
}
