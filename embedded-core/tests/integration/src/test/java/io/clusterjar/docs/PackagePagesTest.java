package io.clusterjar.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.clusterjar.ClusterNode;
import io.clusterjar.ClusterjarException;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.check.Invariants;
import io.clusterjar.check.LossContract;
import io.clusterjar.check.WriteLedger;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.client.SimulatedClient;
import io.clusterjar.simulation.plan.FaultMix;
import io.clusterjar.testing.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClusterClient;

/** Runs the examples in the Javadoc of the exported packages, and checks that the Javadoc matches them. */
class PackagePagesTest {
    private static final String BEGIN = " * <pre>{@code";
    private static final String END = " * }</pre>";

    @Test
    void shouldKeepTheCart() {
        try (EmbeddedCluster cluster =
                        EmbeddedCluster.builder().masters(3).replicas(1).start();
                RedisClusterClient jedis = RedisClusterClient.create(
                        HostAndPort.from(cluster.addresses().get(0)))) {
            jedis.set("cart:42", "book");
            cluster.await().replicated();

            ClusterNode master = cluster.masterOf("cart:42");
            master.crash();
            cluster.await().fastForward().masterOf("cart:42").isNot(master); // 15 s of node timeout, in milliseconds

            assertEquals("book", jedis.get("cart:42"));
        }
    }

    @Test
    void shouldReportNoInexcusableLoss() {
        try (EmbeddedCluster cluster =
                        EmbeddedCluster.builder().masters(3).replicas(1).start();
                RedisClusterClient jedis = RedisClusterClient.create(
                        HostAndPort.from(cluster.addresses().get(0)))) {
            WriteLedger ledger = WriteLedger.of(cluster, LossContract.of(Duration.ofSeconds(15)));
            ledger.add("cart:42", "book", () -> jedis.sadd("cart:42", "book"));
            cluster.await().replicated();

            ClusterNode master = cluster.masterOf("cart:42");
            master.crash();
            cluster.await().fastForward().masterOf("cart:42").isNot(master);
            cluster.healAll();
            cluster.await().fastForward().converged();

            assertEquals(List.of(), ledger.report().inexcusable()); // no guaranteed write was lost
        }
    }

    @Tag("slow")
    @Test
    void shouldPassTwentySeeds() {
        Simulation.of(EmbeddedCluster.builder().masters(3).replicas(1))
                .faults(FaultMix.standard()) // partitions, crashes, clock and disk faults
                .workload(run -> run.thread("shop", () -> {
                    SimulatedClient client = run.client("shop");
                    for (int order = 1; !run.isOver(); order++) {
                        try {
                            client.sadd("orders", "order " + order); // waits in virtual time
                        } catch (ClusterjarException e) {
                            run.reached("order-refused");
                        }
                        run.sleep(Duration.ofSeconds(1));
                    }
                }))
                .invariants(Invariants.all())
                .seeds("1..20")
                .run()
                .assertPassed(); // a failure reports the seed, the faults and the last events
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "check/", "simulation/"})
    void shouldMatchThePackageJavadoc(String directory) throws IOException {
        List<String> page = Files.readAllLines(
                Repository.sourceRoot("api").resolve("io/clusterjar/" + directory + "package-info.java"));
        List<String> example = page.subList(page.indexOf(BEGIN) + 1, page.indexOf(END));

        assertThat(stripWhitespace(Files.readString(Path.of("src/test/java/io/clusterjar/docs/PackagePagesTest.java"))))
                .contains(stripWhitespace(String.join("\n", example).replaceAll("(?m)^ \\*", "")));
    }

    /** Removes whitespace, because the Javadoc and the test may wrap lines differently. */
    private static String stripWhitespace(String text) {
        return text.replaceAll("\\s+", "");
    }
}
