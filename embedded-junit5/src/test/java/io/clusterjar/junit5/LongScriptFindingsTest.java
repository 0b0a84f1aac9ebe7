package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.FailureReport;
import io.clusterjar.Moment;
import io.clusterjar.RedisDeployment;
import io.clusterjar.RequestPattern;
import io.clusterjar.access.Handles;
import io.clusterjar.internal.findings.Findings;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** The findings for scripts and transactions that run again, and whose writes overflow the recording. */
class LongScriptFindingsTest {
    /** On a busy machine, a script can outlast the 2 s of an injected client, which would then run it once more. */
    private static final int TIMEOUT_MS = 60_000;

    private static final int WRITES = 50_000;
    private static final String COUNT = "redis.call('SET', KEYS[1] .. ':started', 1) for i = 1, " + WRITES
            + " do redis.call('INCR', KEYS[1]) end redis.call('LPUSH', KEYS[1] .. ':done', 1)";
    private static final String FILL = "for i = 1, " + WRITES + " do redis.call('SET', KEYS[1], i) end";

    private String report(RedisDeployment redis) {
        return FailureReport.attach(new AssertionError("failed"), getClass(), "overflow", redis)
                .getSuppressed()[0]
                .getMessage();
    }

    private static List<String> duplicates(RedisDeployment redis) {
        Findings findings = Findings.of(Handles.deployment(redis)).orElseThrow();
        assertThat(findings.hasEvictedWrites()).isTrue();
        return findings.duplicates().stream()
                .map(duplicate -> duplicate.first().summary() + " x" + duplicate.executions())
                .toList();
    }

    private static Jedis connect(EmbeddedRedis redis) {
        return new Jedis("127.0.0.1", redis.port(), TIMEOUT_MS);
    }

    private static UnifiedJedis connect(EmbeddedCluster cluster) {
        return RedisClusterClient.builder()
                .nodes(Set.of(HostAndPort.from(cluster.node(0).address().toString())))
                .clientConfig(DefaultJedisClientConfig.builder()
                        .socketTimeoutMillis(TIMEOUT_MS)
                        .build())
                .maxTotalRetriesDuration(Duration.ofMillis(TIMEOUT_MS))
                .build();
    }

    private static void run(EmbeddedRedis redis, String script) {
        try (Jedis jedis = connect(redis)) {
            jedis.eval(script, 1, "n");
        }
    }

    private static void loseReply(EmbeddedRedis redis, String script) {
        redis.when(RequestPattern.command("EVAL").nth(1)).dropConnection(Moment.BEFORE_REPLY);
        assertThatThrownBy(() -> run(redis, script)).isInstanceOf(JedisConnectionException.class);
    }

    @ParameterizedTest
    @Tag("long")
    @CsvSource({"2, twice", "3, 3 times"})
    @RedisCluster
    void shouldReportTheScriptWhenAClusterClientRunsItAgain(int executions, String times, EmbeddedCluster cluster) {
        cluster.when(RequestPattern.command("EVAL").first(executions - 1)).dropConnection(Moment.BEFORE_REPLY);

        try (UnifiedJedis jedis = connect(cluster)) {
            jedis.eval(COUNT, 1, "{n}");

            assertThat(jedis.get("{n}")).isEqualTo(String.valueOf(executions * WRITES));
        }
        assertThat(report(cluster))
                .contains("1 command was executed " + times + ":\n  EVAL {n}  from", "executed twice can be missing");
    }

    @Test
    @Tag("slow")
    @RedisStandalone
    void shouldFindTheTransactionWhenItRunsAgain(EmbeddedRedis redis) {
        redis.when(RequestPattern.command("EXEC").nth(1)).dropConnection(Moment.BEFORE_REPLY);
        Runnable transaction = () -> {
            try (Jedis jedis = connect(redis)) {
                Transaction multi = jedis.multi();
                IntStream.range(0, WRITES).forEach(i -> multi.incr("n" + i));
                multi.exec();
            }
        };
        assertThatThrownBy(transaction::run).isInstanceOf(JedisConnectionException.class);
        transaction.run();

        assertThat(duplicates(redis)).containsExactly("EXEC x2");
    }

    @ParameterizedTest
    @Tag("slow")
    @CsvSource({"true, INCR n x2", "false, EVAL n x2"})
    @RedisStandalone
    void shouldListAShortScriptOnceWhenOtherWritesOverflow(boolean overflowFirst, String found, EmbeddedRedis redis) {
        if (overflowFirst) {
            run(redis, FILL);
        }
        loseReply(redis, "redis.call('INCR', KEYS[1])");
        run(redis, "redis.call('INCR', KEYS[1])");
        if (!overflowFirst) {
            run(redis, FILL);
        }

        assertThat(duplicates(redis)).containsExactly(found);
    }

    @Test
    @Tag("slow")
    @RedisStandalone
    void shouldListNothingWhenALongScriptIsIdempotentOrWasAnswered(EmbeddedRedis redis) {
        loseReply(redis, FILL);
        run(redis, FILL);
        run(redis, COUNT);
        run(redis, COUNT);

        assertThat(duplicates(redis)).isEmpty();
    }
}
