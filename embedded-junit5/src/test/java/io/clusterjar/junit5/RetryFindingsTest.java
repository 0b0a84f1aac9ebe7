package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.CutMode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.Fault;
import io.clusterjar.Moment;
import io.clusterjar.RedisDeployment;
import io.clusterjar.RequestPattern;
import io.clusterjar.access.Handles;
import io.clusterjar.internal.report.FindingSections;
import io.clusterjar.internal.report.Section;
import io.lettuce.core.RedisClient;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.redisson.api.RAtomicLong;
import org.redisson.api.RedissonClient;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** The findings for commands that time out or lose their replies. */
@Tag("slow")
class RetryFindingsTest {
    private static final String TWICE = "1 command was executed twice";
    private static final String POSSIBLY_LATE = "possibly executed after the client gave up";
    private static final int TIMEOUT_MS = 200;
    private static final Duration LATENCY = Duration.ofSeconds(1);
    private static final Duration LONG = Duration.ofMinutes(1);

    /** The faults that delay a request or its reply until they are closed. */
    enum Stall {
        PAUSE,
        PARTITION,
        DELAYED_COMMAND,
        SLOW_REQUESTS,
        SLOW_REPLIES,
        CUT_REPLIES;

        Fault inject(RedisDeployment redis) {
            return switch (this) {
                case PAUSE -> redis.node(0).pause();
                case PARTITION -> redis.network().linksOf(redis.node(0)).cut(CutMode.BLACKHOLE);
                case DELAYED_COMMAND ->
                    redis.when(RequestPattern.command("INCR").nth(1)).delay(LATENCY.multipliedBy(5));
                case SLOW_REQUESTS -> redis.network().requestsFromClients().latency(LATENCY);
                case SLOW_REPLIES -> redis.network().repliesToClients().latency(LATENCY);
                case CUT_REPLIES -> redis.network().repliesToClients().cut(CutMode.BLACKHOLE);
            };
        }
    }

    private static List<String> findings(RedisDeployment deployment) {
        return FindingSections.of(Handles.deployment(deployment), "").stream()
                .map(Section::heading)
                .filter(heading -> heading.contains("executed"))
                .toList();
    }

    private static Jedis connect(ClusterNode node) {
        Jedis jedis = new Jedis("127.0.0.1", node.port(), (int) LONG.toMillis());
        jedis.ping();
        return jedis;
    }

    private static void awaitCount(RedisDeployment redis, int count) {
        redis.await()
                .until("n is " + count, () -> ("" + count).equals(redis.node(0).execute("GET", "n")));
    }

    private static void timeOut(RedisDeployment redis, Stall stall) {
        Fault fault;
        try (Jedis jedis = connect(redis.node(0))) {
            jedis.getConnection().setSoTimeout(TIMEOUT_MS);
            fault = stall.inject(redis);
            assertThatThrownBy(() -> jedis.incr("n")).isInstanceOf(JedisConnectionException.class);
        }
        if (stall == Stall.SLOW_REPLIES || stall == Stall.CUT_REPLIES) {
            awaitCount(redis, 1);
            redis.await()
                    .until(
                            "the node has seen the close",
                            () -> !String.valueOf(redis.node(0).execute("CLIENT", "LIST"))
                                    .contains("cmd=incr"));
        }
        fault.close();
        awaitCount(redis, 1);
    }

    private static void loseReply(RedisDeployment redis, Jedis jedis) {
        redis.when(RequestPattern.command("INCR").nth(1)).dropConnection(Moment.BEFORE_REPLY);
        assertThatThrownBy(() -> jedis.incr("n")).isInstanceOf(JedisConnectionException.class);
    }

    @ParameterizedTest
    @EnumSource(names = {"PAUSE", "PARTITION", "SLOW_REPLIES", "CUT_REPLIES"})
    @RedisStandalone
    void shouldFindTheDuplicateWhenJedisRetriesAfterATimeout(Stall stall, EmbeddedRedis redis) {
        timeOut(redis, stall);
        try (Jedis retry = connect(redis.node(0))) {
            retry.incr("n");
            retry.incr("n");
        }
        assertThat(findings(redis)).containsExactly(TWICE);
    }

    @Test
    @RedisStandalone
    void shouldFindTheDuplicateWhenTheRetryOvertakesTheOriginal(EmbeddedRedis redis) {
        Fault delay = redis.when(RequestPattern.command("INCR").nth(1)).delay(LONG);
        try (Jedis jedis = connect(redis.node(0))) {
            jedis.getConnection().setSoTimeout(TIMEOUT_MS);
            assertThatThrownBy(() -> jedis.incr("n")).isInstanceOf(JedisConnectionException.class);
        }
        try (Jedis retry = connect(redis.node(0))) {
            assertThat(retry.incr("n")).isEqualTo(1);
        }
        delay.close();
        awaitCount(redis, 2);

        assertThat(findings(redis)).containsExactly(TWICE);
    }

    @Test
    @RedisStandalone
    void shouldNotCountAWriteAsAcknowledgedWhenItRunsAfterTheClientHasClosed(EmbeddedRedis redis) {
        timeOut(redis, Stall.PAUSE);

        assertThat(findings(redis)).containsExactly("1 command was executed after the client gave up");
        redis.await()
                .untilAsserted(() -> assertThat(redis.writeCounts())
                        .singleElement()
                        .matches(counts -> counts.acknowledged() == 0 && counts.unanswered() == 1));
        redis.node(0).crash();
        assertThat(redis.lostWrites()).isEmpty();
    }

    @Test
    @RedisCluster(masters = 3, replicas = 1)
    void shouldFindTheDuplicateWhenTheRetryReachesTheNewMaster(EmbeddedCluster cluster) {
        ClusterNode old = cluster.masterOf("n");
        cluster.when(RequestPattern.command("INCR").nth(1)).crashNode(Moment.BEFORE_REPLY);
        try (Jedis jedis = connect(old)) {
            assertThatThrownBy(() -> jedis.incr("n")).isInstanceOf(JedisConnectionException.class);
        }
        ClusterNode next = cluster.await().fastForward().masterOf("n").isNot(old);
        cluster.await().fastForward().clusterOk();
        try (Jedis retry = connect(next)) {
            assertThat(retry.incr("n")).isEqualTo(2);
        }
        assertThat(findings(cluster)).containsExactly(TWICE);
    }

    @ParameterizedTest
    @EnumSource(Stall.class)
    @RedisStandalone
    void shouldFindLateWritesWhenLettuceTimesOutAndKeepsItsConnection(
            Stall stall, EmbeddedRedis redis, RedisClient client) {
        try (var connection = client.connect()) {
            connection.sync().ping();
            Fault fault = stall.inject(redis);
            for (int i = 0; i < 3; i++) {
                assertThatThrownBy(() -> connection.async().incr("n").get(TIMEOUT_MS, TimeUnit.MILLISECONDS))
                        .isInstanceOf(TimeoutException.class);
            }
            fault.close();
            awaitCount(redis, 3);

            assertThat(findings(redis)).singleElement().asString().endsWith(POSSIBLY_LATE);
        }
    }

    @Test
    @RedisStandalone
    void shouldFindLateWritesWhenRedissonRepeatsThemOnOtherConnections(EmbeddedRedis redis, RedissonClient redisson) {
        RAtomicLong counter = redisson.getAtomicLong("n");
        counter.get();
        Fault pause = redis.node(0).pause();
        for (int i = 0; i < 3; i++) {
            assertThatThrownBy(() -> counter.incrementAndGetAsync().get(TIMEOUT_MS, TimeUnit.MILLISECONDS))
                    .isInstanceOf(TimeoutException.class);
        }
        pause.close();
        awaitCount(redis, 3);

        assertThat(findings(redis)).singleElement().asString().endsWith(POSSIBLY_LATE);
    }

    @ParameterizedTest
    @EnumSource(Stall.class)
    @RedisStandalone
    void shouldFindNothingWhenAClientWaitsForAPipelineOfEqualCommands(Stall stall, EmbeddedRedis redis)
            throws IOException {
        try (Socket socket = new Socket("127.0.0.1", redis.port())) {
            socket.setSoTimeout((int) LONG.toMillis());
            socket.getOutputStream().write("PING\r\n".getBytes(StandardCharsets.US_ASCII));
            assertThat(socket.getInputStream().readNBytes(7)).asString().isEqualTo("+PONG\r\n");
            Fault fault = stall.inject(redis);
            socket.getOutputStream().write("INCR n\r\nINCR n\r\n".getBytes(StandardCharsets.US_ASCII));
            redis.clock().advance(Duration.ofSeconds(6));
            fault.close();

            assertThat(socket.getInputStream().readNBytes(8)).asString().isEqualTo(":1\r\n:2\r\n");
            assertThat(findings(redis)).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "pooled, 0, true", "pooled, 6, false",
        "new, 30, true", "new, 61, false",
        "sent it before, 0, false", "other client, 0, false"
    })
    @RedisStandalone
    void shouldTellARetryFromAnUnrelatedCommand(String sender, int seconds, boolean retry, EmbeddedRedis redis) {
        try (Jedis first = connect(redis.node(0));
                Jedis pooled = connect(redis.node(0))) {
            if (sender.equals("sent it before")) {
                pooled.incr("n");
            } else if (sender.equals("other client")) {
                pooled.clientSetname("other");
            }
            redis.clock().advance(Duration.ofSeconds(1));
            loseReply(redis, first);
            redis.clock().advance(Duration.ofSeconds(seconds));
            try (Jedis fresh = connect(redis.node(0))) {
                (sender.equals("new") ? fresh : pooled).incr("n");
            }
        }
        assertThat(findings(redis)).isEqualTo(retry ? List.of(TWICE) : List.of());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3     | 1 command was executed 3 times
            2 2   | 2 commands were executed twice
            4 2 3 | 2 commands were executed 3 to 4 times; 1 command was executed twice
            """)
    @RedisStandalone
    void shouldCountACommandOnceWhenItIsRetriedSeveralTimes(String executions, String headings, EmbeddedRedis redis) {
        for (String count : executions.split(" ", -1)) {
            for (int left = Integer.parseInt(count); left > 0; left--) {
                try (Jedis jedis = connect(redis.node(0))) {
                    if (left > 1) {
                        loseReply(redis, jedis);
                    } else {
                        jedis.incr("n");
                    }
                }
            }
            redis.clock().advance(Duration.ofSeconds(1));
        }
        assertThat(findings(redis)).containsExactly(headings.split("; ", -1));
    }

    @ParameterizedTest
    @CsvSource({"0, 1 command was", "60, 2 commands were"})
    @RedisStandalone
    void shouldListARetryAsLateOnlyWhenItWaitsAsLongAsTheOriginal(
            int retrySeconds, String commands, EmbeddedRedis redis, RedisClient client) {
        try (var connection = client.connect()) {
            connection.sync().ping();
            Fault pause = redis.node(0).pause();
            for (int seconds : List.of(30, retrySeconds)) {
                assertThatThrownBy(() -> connection.async().incr("n").get(TIMEOUT_MS, TimeUnit.MILLISECONDS))
                        .isInstanceOf(TimeoutException.class);
                redis.clock().advance(Duration.ofSeconds(seconds));
            }
            pause.close();
            awaitCount(redis, 2);

            assertThat(findings(redis)).containsExactly(commands + " " + POSSIBLY_LATE);
        }
    }

    @Test
    @RedisStandalone
    void shouldCountThreeExecutionsWhenTwoAttemptsTimeOutInOnePause(EmbeddedRedis redis) {
        try (Jedis second = connect(redis.node(0));
                Jedis first = connect(redis.node(0))) {
            Fault pause = redis.node(0).pause();
            for (Jedis attempt : List.of(first, second)) {
                attempt.getConnection().setSoTimeout(TIMEOUT_MS);
                assertThatThrownBy(() -> attempt.incr("n")).isInstanceOf(JedisConnectionException.class);
                attempt.disconnect();
            }
            pause.close();
        }
        awaitCount(redis, 2);
        try (Jedis retry = connect(redis.node(0))) {
            retry.incr("n");
        }
        assertThat(findings(redis)).containsExactly("1 command was executed 3 times");
    }
}
