package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.check.Outcome;
import io.clusterjar.edge.internal.client.CallOptions;
import io.clusterjar.simulation.plan.FaultSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Restarts three simulated machines in turn, while each shard gets plain and confirmed writes. */
final class RollingRestart implements AutoCloseable {
    /** One in each shard. */
    private static final List<String> KEYS = List.of("a", "b", "c");

    private static final int MACHINES = 3;
    private static final int KEYS_PER_SHARD = 20;
    private static final int BACKLOG_BYTES = 16_384;
    private static final long WAIT_LIMIT_MS = 300_000;
    private static final CallOptions PLAIN = CallOptions.DEFAULT.withTimeout(Duration.ofSeconds(2));

    /** The longest time without a confirmed write. It covers a failover. */
    private static final long MAX_GAP_MS = 4000;

    final SimulatedSite site;
    private final SiteClients clients;
    private final Map<String, List<String>> acknowledged = new TreeMap<>();
    private final List<String> gaps = new ArrayList<>();
    private final long loadDelayUs;
    private int writes;

    /** Forms a site in which a full resync takes about {@code resyncMs}, of which a quarter is the load. */
    RollingRestart(long seed, int replicas, long resyncMs) {
        site = new SimulatedSite(
                seed,
                MACHINES,
                MACHINES,
                replicas,
                false,
                builder -> builder.config("appendfsync", seed % 3 == 0 ? "always" : "everysec")
                        .config("repl-backlog-size", "" + BACKLOG_BYTES)
                        .config("rdb-key-save-delay", "" + resyncMs * 750 / KEYS_PER_SHARD));
        clients = new SiteClients(site);
        loadDelayUs = resyncMs * 250 / KEYS_PER_SHARD;
        IntStream.range(0, MACHINES).forEach(machine -> site.start(machine, false));
        await(() -> IntStream.range(0, MACHINES).allMatch(site::isClean));
        for (String key : KEYS) {
            for (int i = 0; i < KEYS_PER_SHARD; i++) {
                site.cluster.masterOf(key).execute("SET", "{" + key + "}" + i, "");
            }
        }
    }

    void await(BooleanSupplier condition) {
        long deadlineMs = site.nowMs() + WAIT_LIMIT_MS;
        while (!condition.getAsBoolean()) {
            assertThat(site.nowMs()).as(site::describe).isLessThan(deadlineMs);
            site.run(50);
        }
    }

    /** Starts a machine. Its AOF loads at once, and a snapshot slowly. */
    void start(int machine, boolean empty) {
        site.start(machine, empty);
        site.nodes(machine).forEach(node -> node.execute("CONFIG", "SET", "key-load-delay", "" + loadDelayUs));
    }

    /** Makes the replicas that are away need a full resync. */
    void overflowBacklogs() {
        for (String key : KEYS) {
            for (int i = 0; i < 4; i++) {
                var _ = call(PLAIN, "SET", "{" + key + "}0", "x".repeat(BACKLOG_BYTES));
            }
        }
    }

    /** Closes each machine as soon as the previous one passes a probe, or at a random time after that. */
    void run(IntPredicate probe, boolean losesDisks) throws InterruptedException {
        for (int machine = 1; machine < MACHINES; machine++) {
            String names = String.join(
                    ",", site.nodes(machine).stream().map(node -> node.name()).toList());
            site.cluster.inject(FaultSpec.parse(
                    "latency " + names + " rest planes=replication,bus latency=" + site.pick("1ms", "5ms", "20ms")));
        }
        for (String key : KEYS) {
            acknowledged.put(key, new ArrayList<>());
            site.startThread("plain-" + key, () -> write(key, false));
            site.startThread("confirmed-" + key, () -> write(key, true));
        }
        int direction = 1 + site.random.nextInt(2);
        for (int turn = 0; turn <= MACHINES; turn++) {
            int machine = turn * direction % MACHINES;
            assertThat(site.close(machine)).as(site::describe).isEmpty();
            if (turn == 0 || site.random.nextBoolean()) {
                overflowBacklogs();
            }
            site.run(site.random.nextInt(site.random.nextBoolean() ? 1000 : 15_000));
            start(machine, losesDisks && site.random.nextInt(4) == 0);
            await(() -> probe.test(machine));
            site.run(site.random.nextInt(4) == 0 ? site.random.nextInt(12_000) : 0);
        }
        site.awaitPlacement(MACHINES);
        KEYS.forEach(this::checkWrites);
        assertThat(gaps).as(site::describe).isEmpty();
    }

    private void checkWrites(String key) {
        Set<Object> lost = new HashSet<>(acknowledged.get(key));
        assertThat(lost).isNotEmpty();
        ((Collection<?>) site.cluster.masterOf(key).execute("SMEMBERS", key)).forEach(lost::remove);
        assertThat(lost).as(site::describe).isEmpty();
    }

    private void write(String key, boolean confirm) {
        long succeededAtMs = site.nowMs();
        while (true) {
            String value = key + writes++ + (confirm ? " confirmed at " : " plain at ") + site.nowMs();
            SiteClients.Result result = call(confirm ? PLAIN.withMajority() : PLAIN, "SADD", key, value);
            if (result.outcome() == Outcome.OK) {
                acknowledged.get(key).add(value);
                succeededAtMs = site.nowMs();
            } else if (site.replicas() > 1 && site.nowMs() - succeededAtMs > MAX_GAP_MS) {
                gaps.add(value + ": " + result.failure());
            }
            site.run(1 + site.random.nextInt(confirm ? 600 : 60));
        }
    }

    private SiteClients.Result call(CallOptions options, String... command) {
        return clients.call(
                site.pick(
                        IntStream.range(0, MACHINES).filter(site::isUp).boxed().toList()),
                options,
                command);
    }

    @Override
    public void close() {
        site.close();
    }
}
