package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.NodeEngine;
import io.clusterjar.RedisDeployment;
import io.clusterjar.frameworks.DeclaredDeployment;
import io.clusterjar.frameworks.DeclaredFiles;
import io.clusterjar.frameworks.DeclaredNodes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The first deployment of a JVM starts concurrently with its context. */
class DeploymentPreloaderTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    private static DeclaredDeployment standalone(DeclaredNodes nodes) {
        return new DeclaredDeployment.Standalone(0, nodes, List.of());
    }

    private static DeclaredNodes with(String name, String value) {
        return new DeclaredNodes(0, Map.of(name, value), "", List.of(), false, false, null, null, DeclaredFiles.NONE);
    }

    @Test
    void shouldReturnThePreloadedDeploymentOnceForEqualSettings() {
        DeploymentPreloader preloader = new DeploymentPreloader(LONG);
        preloader.preload(standalone(DeclaredNodes.DEFAULTS));
        preloader.preload(standalone(with("maxmemory", "1gb")));

        assertThat(preloader.claim(standalone(with("maxmemory", "1gb")))).isNull();
        try (RedisDeployment taken = preloader.claim(standalone(DeclaredNodes.DEFAULTS))) {
            assertThat(taken).isNotNull();
            assertThat(taken.node(0).execute("PING")).isEqualTo("PONG");
        }
        assertThat(preloader.claim(standalone(DeclaredNodes.DEFAULTS))).isNull();
    }

    @Test
    void shouldReturnNullWhenPreloadingFails() {
        DeploymentPreloader preloader = new DeploymentPreloader(LONG);
        DeclaredDeployment wrong = standalone(with("maxmemory-policy", "none-of-them"));
        preloader.preload(wrong);

        assertThat(preloader.claim(wrong)).isNull();
    }

    @Test
    void shouldCloseAnUnclaimedDeployment() throws InterruptedException {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        DeploymentPreloader preloader = new DeploymentPreloader(Duration.ofMillis(1));
        preloader.preload(standalone(DeclaredNodes.DEFAULTS));

        for (Thread thread : Thread.getAllStackTraces().keySet()) {
            if (thread.getName().equals("clusterjar-head-start")) {
                thread.join();
            }
        }

        assertThat(preloader.claim(standalone(DeclaredNodes.DEFAULTS))).isNull();
        assertThat(Thread.getAllStackTraces().keySet())
                .filteredOn(thread -> thread.getName().startsWith("clusterjar"))
                .isSubsetOf(before);
    }

    @Test
    void shouldNotPreloadWithFixedPortsOrExternalServers() {
        DeploymentPreloader preloader = new DeploymentPreloader(LONG);
        DeclaredDeployment atFixedPort = standalone(
                new DeclaredNodes(0, Map.of(), "", List.of(6379), false, false, null, null, DeclaredFiles.NONE));
        preloader.preload(atFixedPort);
        assertThat(preloader.claim(atFixedPort)).isNull();

        DeclaredDeployment external = standalone(new DeclaredNodes(
                0, Map.of(), "", List.of(), false, false, NodeEngine.EXTERNAL, null, DeclaredFiles.NONE));
        assertThat(external.isIndependent()).isFalse();
    }
}
