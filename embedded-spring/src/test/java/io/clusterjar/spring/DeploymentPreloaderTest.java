package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.NodeEngine;
import io.clusterjar.RedisDeployment;
import io.clusterjar.frameworks.DeploymentDescription;
import io.clusterjar.frameworks.DeploymentMode;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The first deployment of a JVM starts concurrently with its context. */
class DeploymentPreloaderTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    private static final DeploymentDescription DEFAULTS = DeploymentDescription.of(DeploymentMode.STANDALONE);

    private static DeploymentDescription with(String name, String value) {
        return DEFAULTS.with("config", "config", Map.of(name, value));
    }

    @Test
    void shouldReturnThePreloadedDeploymentOnceForEqualSettings() {
        DeploymentPreloader preloader = new DeploymentPreloader(LONG);
        preloader.preload(DEFAULTS);
        preloader.preload(with("maxmemory", "1gb"));

        assertThat(preloader.claim(with("maxmemory", "1gb"))).isNull();
        try (RedisDeployment taken = preloader.claim(DEFAULTS)) {
            assertThat(taken).isNotNull();
            assertThat(taken.node(0).execute("PING")).isEqualTo("PONG");
        }
        assertThat(preloader.claim(DEFAULTS)).isNull();
    }

    @Test
    void shouldReturnNullWhenPreloadingFails() {
        DeploymentPreloader preloader = new DeploymentPreloader(LONG);
        DeploymentDescription wrong = with("maxmemory-policy", "none-of-them");
        preloader.preload(wrong);

        assertThat(preloader.claim(wrong)).isNull();
    }

    @Test
    void shouldCloseAnUnclaimedDeployment() throws InterruptedException {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        DeploymentPreloader preloader = new DeploymentPreloader(Duration.ofMillis(1));
        preloader.preload(DEFAULTS);

        for (Thread thread : Thread.getAllStackTraces().keySet()) {
            if (thread.getName().equals("clusterjar-head-start")) {
                thread.join();
            }
        }

        assertThat(preloader.claim(DEFAULTS)).isNull();
        assertThat(Thread.getAllStackTraces().keySet())
                .filteredOn(thread -> thread.getName().startsWith("clusterjar"))
                .isSubsetOf(before);
    }

    @Test
    void shouldNotPreloadWithFixedPortsOrExternalServers() {
        DeploymentPreloader preloader = new DeploymentPreloader(LONG);
        DeploymentDescription atFixedPort = DEFAULTS.with("ports", "ports", new int[] {6379});
        preloader.preload(atFixedPort);
        assertThat(preloader.claim(atFixedPort)).isNull();

        DeploymentDescription external = DEFAULTS.with("engine", "engine", NodeEngine.EXTERNAL);
        assertThat(external.isIndependent()).isFalse();
    }
}
