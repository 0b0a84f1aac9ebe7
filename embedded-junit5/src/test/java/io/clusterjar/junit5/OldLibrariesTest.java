package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.lettuce.core.api.sync.RedisCommands;
import io.lettuce.core.resource.ClientResources;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.redisson.api.RedissonClient;
import redis.clients.jedis.Jedis;

/** Runs the extension with the jars of unsupported versions, which the POM copies to {@code target/old-libraries}. */
@Tag("slow")
class OldLibrariesTest {
    @RedisStandalone
    static class AnnotatedCase {
        @RepeatedTest(2)
        void neverRuns(EmbeddedRedis redis) {}
    }

    static class SimulatedCase {
        @SimulatedCluster(seeds = "1..2")
        void neverRuns(EmbeddedCluster cluster) {}
    }

    static class FieldCase {
        @RegisterExtension
        static final RedisStandaloneExtension REDIS =
                RedisStandaloneExtension.builder().build();

        @RepeatedTest(2)
        void neverRuns() {}
    }

    @ParameterizedTest
    @ValueSource(strings = {"8.2", "11.4"})
    void shouldNameTheMinimumJUnitForAnAnnotation(String minor) throws Exception {
        assertNamesTheMinimumJUnit(AnnotatedCase.class, minor);
        assertNamesTheMinimumJUnit(SimulatedCase.class, minor);
    }

    /** JUnit 5.8 cannot load the class of the field. */
    @Test
    void shouldNameTheMinimumJUnitForAField() throws Exception {
        assertNamesTheMinimumJUnit(FieldCase.class, "11.4");
    }

    private static void assertNamesTheMinimumJUnit(Class<?> type, String minor) throws Exception {
        assertThat(messages(type, List.of("-5." + minor, "-1." + minor), "junit-"))
                .singleElement()
                .asString()
                .endsWith("clusterjar requires JUnit 5.12 or later, but the class path has JUnit 5." + minor
                        + "; upgrade org.junit.jupiter:junit-jupiter");
    }

    static class JedisCase {
        @Test
        @RedisStandalone
        void isInjected(Jedis jedis) {}

        @SimulatedCluster(seeds = "1")
        void isSimulated(@Node("node-1") Jedis jedis) {}
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.8.0", "5.2.0"})
    void shouldNameTheMinimumJedis(String version) throws Exception {
        assertThat(messages(JedisCase.class, List.of("jedis-" + version), "jedis"))
                .hasSize(2)
                .allSatisfy(message -> assertThat(message)
                        .endsWith("clusterjar requires Jedis 6.0 or later, but the class path has Jedis " + version
                                + "; upgrade redis.clients:jedis"));
    }

    static class ExplicitJedisCase {
        @SimulatedCluster(seeds = "1")
        void createsAClient(EmbeddedCluster cluster) {
            var _ = SimulatedJedis.in(cluster);
        }
    }

    @Test
    void shouldNameTheMinimumJedisForTheFactoryOfASimulation() throws Exception {
        assertThat(messages(ExplicitJedisCase.class, List.of("jedis-5.2.0"), "jedis"))
                .singleElement()
                .asString()
                .contains("clusterjar requires Jedis 6.0 or later, but the class path has Jedis 5.2.0");
    }

    @RedisStandalone
    static class LettuceCase {
        @Test
        void isInjected(RedisCommands<String, String> lettuce) {}
    }

    @ParameterizedTest
    @ValueSource(strings = {"6.1.10.RELEASE", "6.5.5.RELEASE"})
    void shouldNameTheMinimumLettuce(String version) throws Exception {
        assertThat(messages(LettuceCase.class, List.of(version), "lettuce"))
                .singleElement()
                .asString()
                .contains("clusterjar requires Lettuce 6.6 or later, but the class path has Lettuce " + version);
    }

    @RedisStandalone
    static class ClockCase {
        @Test
        void usesTheClock(EmbeddedRedis redis) {
            ClientResources resources = ClientResources.create();
            try {
                redis.clock().lettuceResources(resources);
            } finally {
                resources.shutdown().awaitUninterruptibly();
            }
        }
    }

    @Test
    void shouldNameTheMinimumLettuceForTheClusterClock() throws Exception {
        assertThat(messages(ClockCase.class, List.of("6.1.10.RELEASE"), "lettuce"))
                .singleElement()
                .asString()
                .contains("clusterjar requires Lettuce 6.6 or later, but the class path has Lettuce 6.1.10.RELEASE");
    }

    @RedisStandalone
    static class RedissonCase {
        @Test
        void isInjected(RedissonClient redisson) {}
    }

    @Test
    void shouldNameTheMinimumRedisson() throws Exception {
        assertThat(messages(RedissonCase.class, List.of("redisson-3.51.0"), "redisson"))
                .singleElement()
                .asString()
                .contains("clusterjar requires Redisson 3.52 or later, but the class path has Redisson 3.51.0");
    }

    @RedisStandalone
    static class OwnClientCase {
        @RepeatedTest(2)
        void counts(EmbeddedRedis redis) {
            try (Jedis jedis = new Jedis(redis.node(0).host(), redis.node(0).port())) {
                assertThat(jedis.incr("visits")).isOne();
            }
        }
    }

    @Test
    void shouldAcceptOldClientsThatItDoesNotCreate() throws Exception {
        List<String> old = List.of("jedis-5.2.0", "6.5.5.RELEASE", "redisson-3.51.0");

        assertThat(messages(OwnClientCase.class, old, "jedis", "lettuce", "redisson"))
                .isEmpty();
    }

    /** Runs a class with old jars, selected by the ends of their names, in place of those with the given prefixes. */
    private static List<String> messages(Class<?> type, List<String> oldJars, String... replaced) throws Exception {
        try (Stream<Path> files = Files.list(Path.of("target/old-libraries"))) {
            List<Path> jars = files.filter(file ->
                            oldJars.stream().anyMatch(name -> file.toString().endsWith(name + ".jar")))
                    .toList();
            return IsolatedRunner.run(CaseRunner.class, type, jars, replaced).stream()
                    .map(String::valueOf)
                    .toList();
        }
    }
}
