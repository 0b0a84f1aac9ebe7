package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.Fault;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The examples of the guide to edge clusters. */
@Tag("slow")
class ClusterGuideTest {
    public static class Till {
        static EdgeRedisBuilder options(Path directory, String ownAddress) {
            return EdgeRedis.builder(directory)
                    .bind(ownAddress)
                    .port(6379)
                    .tls(Path.of("tls"))
                    .peers("10.0.0.1:6379", "10.0.0.2:6379", "10.0.0.3:6379");
        }

        public static void main(String[] args) throws InterruptedException {
            EdgeRedis edge = options(Path.of("data"), args[0]).start();
            System.out.println("Start number " + edge.client().incr("starts"));
            Thread.currentThread().join(); // serves until SIGTERM
        }
    }

    @Test
    void shouldKeepAWriteThroughAPartitionAndALostDisk(@TempDir Path directory) {
        try (EdgeSite site = EdgeSite.start(Till.options(directory, "10.0.0.1"))) {
            site.machine(0).client().set("stock", "7");

            Fault partition = site.deployment().network().isolate(site.nodes(0));
            site.deployment().clock().advance(Duration.ofSeconds(15));
            assertThat(site.machine(1).client().get("stock")).isEqualTo("7");
            partition.close();

            site.nodes(2).forEach(ClusterNode::restartWithoutData);
            site.awaitPlacement();
            assertThat(site.machine(2).client().get("stock")).isEqualTo("7");
        }
    }
}
