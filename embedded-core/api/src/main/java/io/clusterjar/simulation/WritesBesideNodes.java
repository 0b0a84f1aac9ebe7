package io.clusterjar.simulation;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.RedisErrorException;
import io.clusterjar.access.Handles;
import io.clusterjar.simulation.client.SimulatedClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A workload that writes on both sides of any partition. It places one client beside each node, and sends each write to
 * a node that considers itself the owner of the key. Acknowledgements are recorded in the history, so that
 * {@link io.clusterjar.check.Invariants#lostWritesAreExcused} can classify lost writes.
 *
 * <pre>{@code
 * Simulation.of(EmbeddedCluster.builder().masters(3).replicas(1).nodeTimeout(Duration.ofSeconds(5)))
 *         .faults(FaultMix.standard())
 *         .workload(new WritesBesideNodes())
 *         .invariants(Invariants.lostWritesAreExcused(LossContract.of(Duration.ofSeconds(5))))
 * }</pre>
 *
 * <p>Forty times per second it adds a member to one of 24 sets and writes a key with a TTL of 700 ms. It is immutable,
 * so runs may share an instance.
 *
 * <p>The clients use the default user. The run fails if a node denies them access, because invariants about writes
 * would otherwise pass without checking anything.
 *
 * @since 0.1.0
 */
public final class WritesBesideNodes implements Workload {
    private static final Duration INTERVAL = Duration.ofMillis(25);
    private static final int KEYS = 24;
    private static final String SHORT_TTL_MS = "700";
    private static final List<String> ACCESS_ERRORS = List.of("NOAUTH", "NOPERM", "ERR unknown command");

    /** Creates the workload. */
    public WritesBesideNodes() {}

    @Override
    public void start(Run run) {
        new Writer(run).next();
    }

    private static final class Writer {
        private final Run run;
        private final RandomGenerator random;
        private int written;
        private @Nullable RedisErrorException denied;

        Writer(Run run) {
            this.run = run;
            this.random = run.random("writes");
        }

        void next() {
            if (denied != null) {
                throw new IllegalStateException(
                        "WritesBesideNodes needs SADD and SET as the default user, but a node replied: "
                                + denied.getMessage(),
                        denied);
            }
            if (run.isOver()) {
                return;
            }
            String key = "s" + random.nextInt(KEYS);
            int slot = EmbeddedCluster.slotOf(key);
            List<ClusterNode> owners = new ArrayList<>();
            for (ClusterNode node : run.deployment().nodes()) {
                if (node.isRunning() && owns(node, slot)) {
                    owners.add(node);
                }
            }
            if (!owners.isEmpty()) {
                write(owners.get(random.nextInt(owners.size())), key, ++written);
            }
            run.schedule(INTERVAL, this::next);
        }

        private boolean owns(ClusterNode node, int slot) {
            return Handles.deployment(run.deployment()).topology().isCluster()
                    ? Handles.server(node).managedNode().owns(slot)
                    : node.isMaster();
        }

        /** Sends the writes. The history records the outcome of the SADD. */
        private void write(ClusterNode owner, String key, int number) {
            SimulatedClient client = run.client("beside-" + owner.name());
            if (client.neighbour() != owner) {
                client.placeWith(owner).recordIn(run.history());
            }
            CompletableFuture<?> _ =
                    client.executeAsync(owner, "SADD", key, "m" + number).whenComplete(this::checkAccess);
            CompletableFuture<?> unusedToo = client.executeAsync(
                            owner, "SET", "short{" + key + "}" + number, "x", "PX", SHORT_TTL_MS)
                    .whenComplete(this::checkAccess);
        }

        private void checkAccess(@Nullable Object reply, @Nullable Throwable failure) {
            if (failure instanceof RedisErrorException error
                    && ACCESS_ERRORS.stream().anyMatch(String.valueOf(error.getMessage())::startsWith)) {
                denied = error;
            }
        }
    }
}
