package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.ServerVersion;
import io.clusterjar.access.Handles;
import io.clusterjar.edge.internal.client.CallOptions;
import io.clusterjar.edge.internal.outbox.KeyEvent;
import io.clusterjar.engine.config.QueueLimits;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.testing.Tier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A site queues events through a seeded order of deletions, evictions, failovers, resyncs and resizes, and then delivers
 * them. Even seeds delete nothing.
 */
@Tag("slow")
class SiteLostEventsTest {
    private static final int MACHINES = 4;

    private final List<String> acknowledged = new ArrayList<>();
    private SimulatedSite site;

    private enum Action {
        EVICTION,
        FLUSH,
        FAILOVER,
        RESYNC,
        RESIZE,
        DEL,
        FLUSHSLOT
    }

    static LongStream seeds() {
        return LongStream.range(Tier.select(1, 1, 0), Long.getLong("clusterjar.test.eventSeeds", 2));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldDeliverOrReportEveryAcknowledgedEvent(long seed) {
        boolean deletes = seed % 2 == 1;
        try (SimulatedSite started = start(seed);
                SimulatedOutbox outbox = new SimulatedOutbox(started)) {
            SiteClients clients = new SiteClients(site);
            List<Action> actions = new ArrayList<>(List.of(Action.values()));
            actions.removeAll(deletes ? List.of() : List.of(Action.DEL, Action.FLUSHSLOT));
            Collections.shuffle(actions, site.random);
            for (Action action : actions) {
                IntStream.range(0, 20).forEach(i -> write(clients));
                apply(action, site.random.nextInt(MACHINES));
                site.run(5_000);
                site.awaitPlacement(MACHINES);
            }

            outbox.stalls = false;
            IntStream.range(0, MACHINES).forEach(outbox::startForwarder);
            site.cluster
                    .await()
                    .until("the queues are empty", () -> outbox.findBacklog().isEmpty());

            List<String> delivered = outbox.delivered();
            assertThat(delivered).doesNotHaveDuplicates().isSubsetOf(acknowledged);
            assertThat(outbox.reportedLost).as("%s", actions).isEqualTo(acknowledged.size() - delivered.size());
            assertThat(outbox.reportedLost > 0).isEqualTo(deletes);
        }
    }

    private SimulatedSite start(long seed) {
        site = new SimulatedSite(
                seed,
                MACHINES,
                MACHINES,
                2,
                false,
                builder -> Handles.settings(builder.version(ServerVersion.VALKEY_9_1))
                        .addCompletion(resolved ->
                                SiteSettings.outboxLimits(resolved.config(), new QueueLimits(1000, 1 << 20))));
        IntStream.range(0, MACHINES).forEach(machine -> site.start(machine, false));
        site.awaitPlacement(MACHINES);
        return site;
    }

    private void write(SiteClients clients) {
        String value = "sale " + acknowledged.size();
        CallOptions options = CallOptions.DEFAULT
                .withMajority()
                .withEvent(() -> KeyEvent.encode(List.of(Bytes.utf8("value"), Bytes.utf8(value))));
        String key = "stock:" + site.random.nextInt(40);
        assertThat(clients.call(site.random.nextInt(MACHINES), options, "DECR", key)
                        .failure())
                .isEmpty();
        acknowledged.add(value);
    }

    private void apply(Action action, int machine) {
        ClusterNode master = site.pick(site.cluster.masters().stream()
                .filter(node -> !keysOf(node).isEmpty())
                .toList());
        switch (action) {
            case EVICTION -> {
                master.execute("CONFIG", "SET", "maxmemory-policy", "allkeys-lru", "maxmemory", "1");
                site.run(500);
                master.execute("CONFIG", "SET", "maxmemory-policy", "noeviction", "maxmemory", "0");
                master.execute("CONFIG", "RESETSTAT");
            }
            case FLUSH -> master.execute("FLUSHALL");
            case FAILOVER, RESYNC -> {
                site.crash(machine, CrashMode.POWER_LOSS);
                site.run(20_000);
                site.start(machine, action == Action.RESYNC);
            }
            case RESIZE -> {
                site.resize((machine + 1) % MACHINES, machine, false);
                site.crash(machine, CrashMode.POWER_LOSS);
                site.start(machine, true);
                site.resize((machine + 1) % MACHINES, machine, true);
            }
            case DEL -> keysOf(master).forEach(key -> master.execute("DEL", key));
            case FLUSHSLOT ->
                master.execute(
                        "CLUSTER",
                        "FLUSHSLOT",
                        String.valueOf(master.execute("CLUSTER", "KEYSLOT", site.pick(keysOf(master)))));
        }
    }

    private static List<String> keysOf(ClusterNode master) {
        return ((List<?>) master.execute("KEYS", "*"))
                .stream().map(String::valueOf).toList();
    }
}
