package io.clusterjar.api.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.NodeEngine;
import io.clusterjar.testing.OtherJvm;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Deployments in a JVM whose default address family or locale is unusual. */
@Tag("slow")
@Timeout(120)
class JvmSettingsTest {
    private static String run(Class<?> main, String... options) throws Exception {
        Process jvm = OtherJvm.start(System.getProperty("java.home"), List.of(options), main);
        String output = new String(jvm.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(jvm.waitFor()).as(output).isZero();
        return output;
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void shouldStartRealServersWhenTheJvmPrefersIpv6() throws Exception {
        String binary = "-D" + NodeEngine.BINARY_PROPERTY + "=" + RealRedis.require(RealServer.REDIS_7_2);

        assertThat(run(PingProcess.class, "-Djava.net.preferIPv6Addresses=true", binary))
                .contains("PONG");
    }

    @Test
    void shouldReplyWithAsciiDigitsWhenTheLocaleHasOthers() throws Exception {
        assertThat(run(Reports.class, "-Duser.language=ar", "-Duser.country=EG"))
                .contains("slowlog-log-slower-than 1000'");
    }

    static final class PingProcess {
        private PingProcess() {}

        public static void main(String[] arguments) {
            try (EmbeddedRedis redis = EmbeddedRedis.builder()
                    .name("a/b")
                    .engine(NodeEngine.PROCESS)
                    .start()) {
                System.out.println(redis.initialMaster().execute("PING"));
            }
        }
    }

    static final class Reports {
        private Reports() {}

        public static void main(String[] arguments) {
            try (EmbeddedRedis redis = EmbeddedRedis.builder()
                    .config("latency-monitor-threshold", "1")
                    .config("slowlog-log-slower-than", "-1")
                    .start()) {
                ClusterNode node = redis.initialMaster();
                node.execute("EVAL", "for i = 1, 3000000 do end", "0");
                System.out.println(node.execute("LATENCY", "DOCTOR"));
            }
        }
    }
}
