package io.clusterjar.api.versions;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.ServerVersion;
import io.clusterjar.testing.OtherJvm;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Selects the version with {@code CLUSTERJAR_VERSION}, which needs a child JVM. */
class VersionVariableTest {
    /** Prints the version that starts by default, then the default after the system property has been set. */
    static final class Child {
        private Child() {}

        public static void main(String[] args) {
            try (EmbeddedRedis redis = EmbeddedRedis.builder().start()) {
                System.out.println(redis.node(0).version().name());
            }
            System.setProperty(ServerVersion.PROPERTY, "redis-7.4");
            System.out.println(EmbeddedRedis.builder().spec().version().name());
        }
    }

    @Test
    void shouldUseTheVariableUnlessThePropertyIsSet() throws IOException {
        Process child = OtherJvm.start(
                Map.of("CLUSTERJAR_VERSION", "valkey-9.1"),
                System.getProperty("java.home"),
                List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"),
                Child.class);

        assertThat(child.inputReader().lines()).containsSubsequence("VALKEY_9_1", "REDIS_7_4");
    }
}
