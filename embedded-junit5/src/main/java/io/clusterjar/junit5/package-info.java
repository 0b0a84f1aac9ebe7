/**
 * JUnit annotations and extensions that start a Redis deployment and inject nodes and clients as parameters. Requires
 * JUnit 5.12 or later, including JUnit 6.
 *
 * <pre>{@code
 * @RedisCluster(masters = 3, replicas = 1)
 * class CartTest {
 *     @Test
 *     void survivesFailover(EmbeddedCluster cluster, @Master("cart:42") ClusterNode master, UnifiedJedis jedis) {
 *         jedis.set("cart:42", "book");
 *         cluster.await().replicated();
 *         master.crash();
 *         cluster.await().fastForward().masterOf("cart:42").isNot(master);
 *         assertEquals("book", jedis.get("cart:42"));
 *     }
 * }
 * }</pre>
 *
 * <h2>Declaring a deployment</h2>
 *
 * Use {@link RedisCluster}, {@link RedisStandalone} or {@link RedisSentinel}. The nearest annotation applies: on the
 * method, then on the class or its supertypes, then on the classes that enclose a {@code @Nested} class. By default, a
 * class shares one deployment that is reset before each test; see {@link DeploymentLifecycle}. An annotated method gets
 * its own deployment.
 *
 * <p>{@link RedisClusterExtension}, {@link RedisStandaloneExtension} and {@link RedisSentinelExtension} are the
 * equivalents for {@code @RegisterExtension} fields. {@link SimulatedCluster} runs a test in virtual time, once per
 * seed.
 *
 * <h2>Parameters</h2>
 *
 * Constructors, tests and lifecycle methods can receive the deployment, its {@code Network}, {@code ClusterClock},
 * {@code Await} and {@code Journal}, a {@code ClusterNode} (with {@link Master}, {@link Replica} or {@link Node}), a
 * {@code SentinelNode}, and a {@code ClientView} (with {@link View}).
 *
 * <p>They can also receive clients of the libraries on the class path. Jedis: {@code JedisCluster},
 * {@code RedisClusterClient}, {@code RedisClient}, {@code RedisSentinelClient}, {@code JedisPooled},
 * {@code JedisSentineled}, {@code UnifiedJedis} and {@code Jedis}. Lettuce: {@code RedisClusterClient},
 * {@code RedisClient}, their {@code String} connections and the synchronous commands. Redisson: {@code RedissonClient}.
 *
 * <p>Injected clients are configured to recover quickly from a failover, and are closed automatically. A test shares
 * its clients with its {@code @BeforeEach} and {@code @AfterEach} methods. Clients for {@code @BeforeAll} and for
 * per-class test instances belong to the class, and the reset reconnects them after a test with a fault. A parameter
 * that a parameterized test or another extension supplies is not injected.
 *
 * <h2>Parallel execution</h2>
 *
 * Classes with separate deployments can run in parallel. A resource lock makes tests that share a deployment run
 * sequentially.
 *
 * <h2>Failure reports</h2>
 *
 * The message of a failed assertion is extended with the node states, active faults, recent events and
 * {@link io.clusterjar.Timeline}. Other exceptions carry this report as a suppressed exception. The timeline is also
 * written to {@code target/clusterjar/<class>/<method>.html} and {@code .jsonl} ({@code build/clusterjar} with Gradle).
 * Set the configuration parameter {@code clusterjar.timeline.directory} to another directory, or to {@code none} to
 * write no files.
 *
 * <h2>Injected clients after a failover</h2>
 *
 * After {@code crash()} and {@code await().masterOf(..).isNot(old)}, the next command of an injected client succeeds. A
 * power loss, a pause and an isolation leave the connections to the old master open. After the same wait, the next
 * command then behaves as follows:
 *
 * <ul>
 *   <li><b>Lettuce:</b> Succeeds. The old connection is closed, and Lettuce resends unanswered commands.
 *   <li><b>Jedis, Sentinel:</b> Succeeds. Pooled connections to the old master are discarded.
 *   <li><b>Jedis, cluster:</b> Succeeds after several seconds of timeouts and retries.
 *   <li><b>Redisson:</b> A read succeeds after a retry. A write is not resent and can throw
 *       {@code RedisResponseTimeoutException}.
 * </ul>
 *
 * <p>Use {@code await().untilAsserted(..)} where the command can fail. These limits also apply:
 *
 * <ul>
 *   <li>Jedis and Redisson time out after 2 seconds. With less, a busy machine would make Jedis repeat a write and
 *       Redisson abandon it.
 *   <li>With Sentinel, the wait returns once one sentinel reports the new master. Injected Lettuce and Jedis clients
 *       are redirected, while your own client waits for its sentinel.
 *   <li>Redisson gets the topology from masters, so its commands can time out while a fault withholds the announcement
 *       of the new master.
 *   <li>A paused or isolated master may execute its copy of a resent command when it returns.
 *   <li>Clients are not redirected under latency, loss or flaky links, or if their {@code ClientView} still reaches the
 *       old master.
 *   <li>After {@code CLUSTER FAILOVER FORCE} or {@code TAKEOVER}, Lettuce leaves an unreachable old master only once it
 *       is marked {@code FAIL}.
 * </ul>
 *
 * <h2>Spring tests</h2>
 *
 * <p>These annotations do not configure Spring. A test fails, and names the Spring annotation, if the application has
 * connection factories or Redisson clients, and none has an address of the deployment. List the beans that are meant to
 * use another server in the property {@code clusterjar.external-clients}.
 *
 * <p>The application may also connect through your own proxy, or with another client, if fixed ports, a customizer or a
 * parameter of {@code @BeforeAll} provide the address. Such a test passes if it sends a request to the deployment, and
 * has no injected client.
 *
 * <h2>The module path</h2>
 *
 * On the module path, a parameter that another extension supplies is recognised only if it is a {@code @Mock}, a node
 * or the first argument of a parameterized test.
 */
@NullMarked
package io.clusterjar.junit5;

import org.jspecify.annotations.NullMarked;
