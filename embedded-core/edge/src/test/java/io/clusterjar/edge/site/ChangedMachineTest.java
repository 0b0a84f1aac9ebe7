package io.clusterjar.edge.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterjarException;
import io.clusterjar.RedisModule;
import io.clusterjar.edge.EdgeClient;
import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.edge.SentWrite;
import io.clusterjar.testing.Poll;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A machine of a site that differs from the others, or from the one that it replaces. */
@Tag("slow")
class ChangedMachineTest {
    @TempDir
    Path directory;

    private final AtomicBoolean hasJson = new AtomicBoolean(true);

    private LoopbackSite newSite(int replicas) {
        return new LoopbackSite(directory, replicas, machine -> {
            machine.config("cluster-node-timeout", "1000");
            return hasJson.get() ? machine.modules(RedisModule.JSON) : machine;
        });
    }

    @Test
    void shouldNotConfirmAWriteThatAReplicaCannotApply() throws Exception {
        try (LoopbackSite site = newSite(1)) { // a majority then needs the replica
            site.machines.add(site.start(0));
            site.machines.add(site.start(1));
            hasJson.set(false);
            site.machines.add(site.start(2));
            site.awaitPlacement();
            EdgeClient client = site.machines.get(0).client();
            String key = keyWithReplicaOn(site, 2);
            client.waitingForMajority().incr("{" + key + "}count");

            client.incr("{" + key + "}count");
            assertThat(SentWrite.failureOf(() -> client.waitingForMajority()
                            .withTimeout(Duration.ofSeconds(2))
                            .execute("JSON.SET", key, "$", "7")))
                    .isInstanceOf(ClusterjarException.class);
            Poll.until(
                    "health names the module",
                    () -> site.machines.get(2).health().toString().contains("ReJSON"));

            site.machines.get(2).close();
            hasJson.set(true);
            site.machines.set(2, site.start(2));
            site.awaitPlacement();
            client.waitingForMajority().incr("{" + key + "}count");
            int master = masterMachine(site, key);
            if (master != 2) { // the restarted copy can win the election that follows its return
                site.machines.get(master).close();
                site.machines.set(master, site.start(master)); // a read needs both copies
            }
            assertThat(site.machines.get(2).client().execute("JSON.GET", key)).isEqualTo("7");
            assertThat(site.machines.get(2).client().get("{" + key + "}count")).isEqualTo("3");
        }
    }

    @Test
    @Tag("long")
    void shouldAdoptAMachineWhosePeersListItInsteadOfADeadOne() throws Exception {
        try (LoopbackSite site = newSite(2)) {
            site.start();
            for (String key : Counters.KEYS) {
                site.machines.get(0).client().waitingForMajority().set(key, "kept");
            }
            site.machines.remove(2).close();

            site.peers.set(2, "127.0.0.1:" + site.port(3));
            EdgeRedis replacement = site.start(3);
            site.machines.add(replacement);

            site.awaitPlacement();
            Poll.until(
                    "the replacement is ready without a reason",
                    () -> replacement.health().toString().equals("ready"));
            for (String key : Counters.KEYS) {
                assertThat(replacement.client().waitingForMajority().execute("APPEND", key, "!"))
                        .isEqualTo(5L);
            }
        }
    }

    private static String keyWithReplicaOn(LoopbackSite site, int machine) throws Exception {
        for (String key : Counters.KEYS) { // CLUSTER SLOTS omits a replica until gossip brings an offset above 0
            site.machines.get(0).client().waitingForMajority().incr("{" + key + "}other");
            Poll.until(key + " has a listed replica", () -> portsOf(site, key).size() == 2);
        }
        return Counters.KEYS.stream()
                .filter(key -> (portsOf(site, key).get(1) - site.port(0)) / LoopbackSite.PORTS_APART == machine)
                .findFirst()
                .orElseThrow();
    }

    private static int masterMachine(LoopbackSite site, String key) {
        return (portsOf(site, key).get(0) - site.port(0)) / LoopbackSite.PORTS_APART;
    }

    /** Returns the ports of a key's master and replica. */
    private static List<Integer> portsOf(LoopbackSite site, String key) {
        EdgeClient client = site.machines.get(0).client();
        long slot = (Long) client.execute("CLUSTER", "KEYSLOT", key);
        return ((List<?>) client.execute("CLUSTER", "SLOTS"))
                .stream()
                        .map(range -> (List<?>) range)
                        .filter(range -> (Long) range.get(0) <= slot && slot <= (Long) range.get(1))
                        .flatMap(range -> range.stream().skip(2))
                        .map(node -> ((Long) ((List<?>) node).get(1)).intValue())
                        .toList();
    }
}
