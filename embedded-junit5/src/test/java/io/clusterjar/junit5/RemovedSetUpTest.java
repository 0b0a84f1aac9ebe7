package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.fail;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.RedisDeployment;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A failure report names what a cleanup has removed of the state before the first test. */
class RemovedSetUpTest {
    private static final String HEADING = "a cleanup removed what existed before the first test: ";

    /** Returns the removed items in the report of each test. */
    private static List<String> removed(Class<?> type) {
        return CaseRunner.messages(type).stream()
                .map(message -> message.lines()
                        .filter(line -> line.startsWith(HEADING))
                        .map(line -> line.substring(HEADING.length()))
                        .collect(Collectors.joining()))
                .toList();
    }

    abstract static class FailsTwice {
        @RepeatedTest(2)
        void fails(RedisDeployment redis) {
            redis.node(0).execute("SET", "{b}leftover", "1");
            fail("missing");
        }
    }

    @RedisCluster(replicas = 1)
    static class EveryKind extends FailsTwice {
        @BeforeAll
        static void prepare(RedisDeployment redis) {
            ClusterNode master = redis.node(0);
            master.execute("SET", "{b}\nlimit", "1");
            master.execute("SCRIPT", "LOAD", "return 1");
            master.execute("FUNCTION", "LOAD", "#!lua name=shop\nredis.register_function('f', function() end)");
            master.execute("CONFIG", "SET", "masterauth", "secret");
            master.execute("ACL", "SETUSER", "billing");
            master.pause();
        }
    }

    @Test
    void shouldNameEachKindWithoutItsValueWhenBeforeAllHasCreatedIt() {
        assertThat(removed(EveryKind.class))
                .hasSize(2)
                .containsOnly("key '{b}\\nlimit'; script 'e0e1f9fabfc9d4800c877a703b823ac0578ff8db'; function library"
                        + " 'shop'; setting 'masterauth'; ACL user 'billing'");
    }

    @RedisStandalone
    static class Outer extends FailsTwice {
        @Nested
        @TestInstance(TestInstance.Lifecycle.PER_CLASS)
        class Inner extends FailsTwice {
            @BeforeAll
            void prepare(EmbeddedRedis redis) {
                redis.node(0).execute("MSET", "a", "1", "b", "1", "c", "1");
            }
        }
    }

    @Test
    void shouldNameTheKeysOfALaterClassWhenTestsHaveRunBeforeIt() {
        assertThat(String.join("|", removed(Outer.class))).matches("\\|(\\|key '.', '.' and 1 more){2}");
    }

    @RedisSentinel(config = "notify-keyspace-events=Ex")
    static class OnlyReads extends FailsTwice {
        @BeforeAll
        static void prepare(RedisDeployment redis) {
            redis.node(0).execute("GET", "b");
        }
    }

    @RedisCluster(lifecycle = DeploymentLifecycle.PER_CLASS_WITHOUT_RESET)
    static class WithoutReset extends FailsTwice {
        @BeforeAll
        static void prepare(RedisDeployment redis) {
            redis.node(0).execute("SET", "b", "1");
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {OnlyReads.class, WithoutReset.class})
    void shouldNotMentionTheCleanupWhenItHasRemovedNoSetUp(Class<?> type) {
        assertThat(removed(type)).containsExactly("", "");
    }
}
