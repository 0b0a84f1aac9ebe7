package io.clusterjar.anyboot;

import static io.clusterjar.anyboot.ReportedApplication.KEY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.Fault;
import io.clusterjar.anyboot.Application.Client;
import io.clusterjar.anyboot.ReportedApplication.Cluster;
import io.clusterjar.anyboot.ReportedApplication.Sentinel;
import io.clusterjar.spring.ClientDefaults;
import io.clusterjar.spring.EmbeddedRedisCluster;
import io.clusterjar.spring.EmbeddedRedisSentinel;
import io.lettuce.core.RedisCommandTimeoutException;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.data.redis.connection.RedisClusterConfiguration;
import org.springframework.data.redis.connection.RedisConfiguration;
import org.springframework.data.redis.connection.RedisSentinelConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.ReactiveStringRedisTemplate;
import org.springframework.data.redis.core.StringRedisTemplate;

/** Which connection factories get advice in the report of a failed test. {@link RepairFromReportTest} applies it. */
@Tag("slow")
class FailoverAdviceTest {
    private static final String TIMEOUT = Application.PREFIX + "timeout=2s";
    private static final String PERIOD = Application.PREFIX + "lettuce.cluster.refresh.period=5s";
    private static final String READ_FROM = "readFrom(ReadFrom.UPSTREAM)";

    @EmbeddedRedisSentinel(clientDefaults = ClientDefaults.FAST_FAILOVER)
    static class FastFailover {}

    @EmbeddedRedisSentinel(masters = {"mymaster", "orders"})
    static class TwoMasters {}

    @EmbeddedRedisCluster(replicas = 1, clientDefaults = ClientDefaults.FAST_FAILOVER)
    static class FastCluster {}

    @EmbeddedRedisCluster(replicas = 2)
    static class TwoReplicas {}

    private ReportedApplication application;

    @ParameterizedTest
    @ValueSource(classes = {Cluster.class, Sentinel.class})
    void shouldGiveAdviceOnlyOnceTheMasterIsReplaced(Class<?> topology) {
        start(lettuce(topology));

        ClusterNode old = application.failOver(master -> {
            master.crash(CrashMode.POWER_LOSS);
            assertThat(application.adviceFor(timeout())).isEmpty();
        });

        assertThat(application.advice()).contains("'redisConnectionFactory'", old.name(), TIMEOUT);
    }

    /** A try-with-resources statement heals the fault before the report is built. */
    @ParameterizedTest
    @ValueSource(classes = {Cluster.class, Sentinel.class})
    void shouldGiveAdviceWhenTheFaultHasJustEnded(Class<?> topology) {
        start(lettuce(topology));
        Fault isolation = application.deployment().network().isolate(application.master());
        application.failOver(master -> {});
        isolation.close();

        assertThat(application.advice()).contains(TIMEOUT, topology == Cluster.class ? PERIOD : READ_FROM);
    }

    /** The restart resets the connection, and Lettuce can find the new master before the report is built. */
    @Test
    void shouldNameBothSettingsWhenLettuceHasReconnectedAfterAPowerLoss() {
        start(lettuce(Sentinel.class));
        ClusterNode old = application.failOver(master -> master.crash(CrashMode.POWER_LOSS));
        EmbeddedSentinel redis = (EmbeddedSentinel) application.deployment();
        // Lettuce asks one sentinel, which could still name the old master.
        redis.await()
                .fastForward()
                .untilAsserted(() -> assertThat(redis.sentinels())
                        .allMatch(it -> it.masterNamed("mymaster").equals(Optional.of(application.master()))));
        old.restart();
        application.writeWithRetry();

        assertThat(application.adviceFor(timeout())).contains(TIMEOUT, READ_FROM);
        assertThat(application.advice()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(classes = {Cluster.class, Sentinel.class})
    void shouldGiveNoAdviceForJedis(Class<?> topology) {
        start(new Application(Client.JEDIS, topology));
        application.failOver(ClusterNode::pause);

        assertThat(application.advice()).isEmpty();
    }

    @Test
    void shouldGiveNoAdviceForRedisson() {
        application = new ReportedApplication(new Application(Client.REDISSON, Cluster.class).run());
        application.failOver(ClusterNode::crash);

        assertThat(application.advice()).isEmpty();
    }

    @Test
    void shouldNameOnlyTheRetryWhenTheFactoryIsConfiguredInCode() {
        var refresh = ClusterTopologyRefreshOptions.builder().enablePeriodicRefresh(Duration.ofSeconds(30));
        var options = ClusterClientOptions.builder().topologyRefreshOptions(refresh.build());
        start(ReportedApplication.customized(
                lettuce(Cluster.class),
                builder -> builder.commandTimeout(Duration.ofSeconds(1)).clientOptions(options.build())));
        application.failOver(ClusterNode::pause);

        assertThat(application.advice()).isEmpty();
        assertThat(application.adviceFor(timeout())).contains("untilAsserted").doesNotContain(Application.PREFIX);
    }

    @Test
    void shouldNameThePeriodWhenACustomizerDiscardsTheProperty() {
        start(ReportedApplication.customized(
                lettuce(Cluster.class).redis("lettuce.cluster.refresh.period", "1s"),
                builder -> builder.clientOptions(ClusterClientOptions.create())));
        application.failOver(ClusterNode::pause);

        assertThat(application.advice()).contains("enablePeriodicRefresh", "TimeoutOptions.enabled()");
    }

    /** Lettuce does not resend a command that it has queued for the old master. */
    @Test
    void shouldNameTheTimeoutAfterARecoveryOnlyWhenACommandHasWaited() {
        start(lettuce(Cluster.class));
        application.failOver(ClusterNode::crash);
        refreshTopology();
        assertThat(application.advice()).as("before the recovery").contains(TIMEOUT, PERIOD, "nodeFilter");
        application.write();

        assertThat(application.advice()).isEmpty();
        assertThat(application.adviceFor(timeout())).contains(TIMEOUT);
        assertThat(application.adviceFor(new TimeoutException())).contains(TIMEOUT);
    }

    @Test
    void shouldNameTheTimeoutWhileACommandIsQueuedForTheOldMaster() {
        start(lettuce(Cluster.class));
        var values = context().getBean(ReactiveStringRedisTemplate.class).opsForValue();
        values.get(KEY).block();
        application.failOver(master -> {
            master.crash();
            var read = values.get(KEY).toFuture();
            assertThat(catchThrowable(() -> read.get(500, TimeUnit.MILLISECONDS)))
                    .isNotNull();
        });
        refreshTopology();
        application.write();

        assertThat(application.advice()).contains(TIMEOUT);
    }

    @Test
    void shouldNameTheNodeFilterWhenACommandForAllMastersTimesOut() {
        start(lettuce(Cluster.class).redis("timeout", "1s"));
        application.failOver(ClusterNode::crash);
        refreshTopology();

        Throwable failure =
                catchThrowable(() -> clusterClient().connect().sync().keys("*"));

        assertThat(application.adviceFor(failure)).contains("nodeFilter");
    }

    @Test
    void shouldNotNameTheNodeFilterWhenThereIsOne() {
        start(lettuce(FastCluster.class).redis("lettuce.cluster.refresh.period", "30s"));
        application.failOver(ClusterNode::pause);

        assertThat(application.adviceFor(timeout())).contains("untilAsserted").doesNotContain("nodeFilter");
    }

    @Test
    void shouldNameTheMasterThatTheClientUsesAfterTwoFailovers() {
        start(lettuce(TwoReplicas.class));
        application.failOver(ClusterNode::crash);
        refreshTopology();
        application.writeWithRetry();
        application.deployment().await().fastForward().replicated();

        ClusterNode second = application.failOver(ClusterNode::pause);

        assertThat(application.adviceFor(timeout())).contains(second.name(), PERIOD);
    }

    /** Lettuce sends commands without a key to an arbitrary node, to which it is always connected. */
    @Test
    void shouldGiveNoAdviceWhenTheApplicationHasNoKeyOnTheOldMaster() {
        application = new ReportedApplication(lettuce(Cluster.class).run());
        var await = application.deployment().await().fastForward();
        ClusterNode node =
                application.deployment().node(clusterClient().connect().sync().clusterMyId());
        if (!node.isMaster()) {
            node.execute("CLUSTER", "FAILOVER");
            await.until("it is promoted", node::isMaster);
            await.converged();
            clusterClient().refreshPartitions();
        }
        ClusterNode replica = application.deployment().replicasOf(node).getFirst();

        node.pause();
        await.until("its replica is promoted", replica::isMaster);

        assertThat(application.advice()).isEmpty();
        assertThat(application.adviceFor(new TimeoutException())).isEmpty();
        assertThat(application.adviceFor(timeout()))
                .as("after a failed first connect")
                .contains(PERIOD);
    }

    @Test
    void shouldNameTheTimeoutWhenTheFactoryFollowsTheSentinels() {
        start(ReportedApplication.readingFromUpstream(lettuce(Sentinel.class)));
        application.failOver(ClusterNode::pause);

        assertThat(application.adviceFor(timeout()))
                .contains(TIMEOUT, "untilAsserted")
                .doesNotContain(READ_FROM);
    }

    /** The old master redirects the client. */
    @Test
    void shouldGiveNoAdviceAfterAManualFailoverOfACluster() {
        start(lettuce(Cluster.class));
        application.failOver(
                master -> master.deployment().replicasOf(master).getFirst().execute("CLUSTER", "FAILOVER"));
        application.deployment().await().fastForward().converged();
        application.writeWithRetry();

        assertThat(application.advice()).isEmpty();
    }

    @Test
    void shouldClaimNoFailoverWhenAMasterFailsAfterItsSlotHasMoved() {
        start(lettuce(Cluster.class));
        EmbeddedCluster cluster = (EmbeddedCluster) application.deployment();
        ClusterNode old = application.master();
        cluster.reshard(KEY).to(cluster.masterOf("b").equals(old) ? cluster.masterOf("a") : cluster.masterOf("b"));
        old.pause();

        assertThat(application.adviceFor(timeout())).isEmpty();
    }

    @Test
    void shouldNameEveryFactoryThatUsesTheOldMasterAndNoOther() {
        start(lettuce(Cluster.class));
        var view = application.deployment().clientView("orders");
        addFactory("unused", new RedisClusterConfiguration(view.addresses()));
        addFactory("behindAView", new RedisClusterConfiguration(view.addresses()))
                .hasKey(KEY);
        application.failOver(ClusterNode::pause);

        assertThat(application.advice())
                .contains("'redisConnectionFactory'", "'behindAView'")
                .containsOnlyOnce(PERIOD)
                .doesNotContain("'unused'");
    }

    @Test
    void shouldNotBlameAFactoryOfOtherKeysForTheTimeoutOfAnother() {
        start(lettuce(Cluster.class));
        EmbeddedCluster cluster = (EmbeddedCluster) application.deployment();
        addFactory("other", new RedisClusterConfiguration(cluster.addresses()))
                .hasKey(cluster.masterOf("b").equals(application.master()) ? "a" : "b");
        application.failOver(ClusterNode::pause);

        assertThat(application.adviceFor(timeout()))
                .contains("'redisConnectionFactory'")
                .doesNotContain("'other'");
    }

    @Test
    void shouldGiveAdviceAfterAReset() {
        start(lettuce(Cluster.class));
        application.deployment().reset();
        application.writeWithRetry();
        application.failOver(ClusterNode::pause);

        assertThat(application.advice()).contains(TIMEOUT, PERIOD);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldMentionThePoolOnlyWhenThereIsOne(boolean isPooled) {
        start(lettuce(FastFailover.class).redis("lettuce.pool.enabled", isPooled));
        application.failOver(ClusterNode::pause);

        String advice = application.advice();
        assertThat(advice).contains(READ_FROM).doesNotContain(TIMEOUT);
        assertThat(advice.matches("(?s).*uses transactions.*pool.enabled=false.*"))
                .isEqualTo(isPooled);
    }

    @Test
    void shouldClaimNoFaultAfterAManualFailoverUnderSentinel() {
        start(lettuce(Sentinel.class));
        application.failOver(master -> sentinel()
                .await()
                .fastForward()
                .untilAsserted(() -> assertThat(sentinel().sentinel(0).execute("SENTINEL", "FAILOVER", "mymaster"))
                        .isEqualTo("OK")));

        assertThat(application.advice()).contains(READ_FROM).doesNotContain("paused", "unreachable");
    }

    @Test
    void shouldClaimNoFailoverAfterABriefPowerLossOfAnotherMaster() {
        start(lettuce(TwoMasters.class));
        sentinel().masterNamed("orders").crash(CrashMode.POWER_LOSS).close();

        assertThat(application.adviceFor(timeout())).isEmpty();
    }

    @Test
    void shouldInspectTheFactoryOfANameThatWasAddedLater() {
        start(lettuce(Sentinel.class));
        ClusterNode master = application.master();
        sentinel()
                .sentinels()
                .forEach(it -> it.execute("SENTINEL", "MONITOR", "added", master.host(), "" + master.port(), "2"));
        addFactory(
                        "added",
                        new RedisSentinelConfiguration(
                                "added", new HashSet<>(sentinel().sentinelAddresses())))
                .hasKey(KEY);

        assertThat(application.advice()).isEmpty();
    }

    @Test
    void shouldGiveNoAdviceWhenTheTestHasClosedTheDeployment() {
        start(lettuce(Cluster.class));
        application.deployment().close();

        assertThat(application.advice()).isEmpty();
    }

    @Test
    void shouldGiveNoAdviceWhenNoSentinelRuns() {
        start(lettuce(Sentinel.class));
        sentinel().sentinels().forEach(it -> it.crash());

        assertThat(application.advice()).isEmpty();
    }

    @AfterEach
    void stop() {
        application.close();
    }

    private static Application lettuce(Class<?> topology) {
        return new Application(Client.LETTUCE, topology);
    }

    private static Throwable timeout() {
        return new AssertionError(new RedisCommandTimeoutException());
    }

    private void start(Application configured) {
        application = ReportedApplication.start(configured);
    }

    private ConfigurableApplicationContext context() {
        return application.context();
    }

    private EmbeddedSentinel sentinel() {
        return (EmbeddedSentinel) application.deployment();
    }

    private RedisClusterClient clusterClient() {
        return (RedisClusterClient)
                context().getBean(LettuceConnectionFactory.class).getNativeClient();
    }

    private void refreshTopology() {
        RedisClusterClient client = clusterClient();
        application.deployment().await().untilAsserted(() -> {
            client.refreshPartitions();
            assertThat(client.getPartitions()
                            .getPartitionBySlot(EmbeddedCluster.slotOf(KEY))
                            .getNodeId())
                    .isEqualTo(application.master().id());
        });
    }

    private StringRedisTemplate addFactory(String name, RedisConfiguration servers) {
        ((GenericApplicationContext) context())
                .registerBean(
                        name,
                        LettuceConnectionFactory.class,
                        () -> new LettuceConnectionFactory(servers, LettuceClientConfiguration.defaultConfiguration()));
        return new StringRedisTemplate(context().getBean(name, LettuceConnectionFactory.class));
    }
}
