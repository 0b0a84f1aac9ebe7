package io.clusterjar.check;

import io.clusterjar.Backstage;
import io.clusterjar.ClusterNode;
import io.clusterjar.RedisDeployment;
import io.clusterjar.RedisErrorException;
import io.clusterjar.launch.Launcher;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Writes that a test does with whatever client it likes, and which of those that were acknowledged are gone: with an
 * excuse that Redis' protocol has, or without.
 *
 * <pre>{@code
 * WriteLedger ledger = WriteLedger.of(cluster, LossContract.of(Duration.ofSeconds(15)));
 * ledger.add("cart:42", "book", () -> jedis.sadd("cart:42", "book"));
 * ...                                       // faults, and more writes
 * cluster.await().fastForward().converged();
 * assertThat(ledger.report().inexcusable()).isEmpty();
 * }</pre>
 *
 * <p>Values, members and elements must be unique within a key, and nobody else may delete them. Any thread that may
 * wait can write; in a simulation these are the threads of the run.
 *
 * <p>What a node held when it was started again is excused, whatever its disk keeps: that a node with an append-only
 * file loses nothing by a restart is for a test of its own.
 *
 * @since 0.1.0
 */
public final class WriteLedger {
    private final Scene scene;
    private final LostWrites losses;

    private WriteLedger(Scene scene, LossContract contract) {
        this.scene = scene;
        this.losses = new LostWrites(scene, contract);
    }

    /**
     * Begins to keep account of a deployment, in real time or virtual.
     *
     * @throws IllegalArgumentException when it has sentinels: what these may lose is not known here
     */
    public static WriteLedger of(RedisDeployment deployment, LossContract contract) {
        Objects.requireNonNull(contract, "contract");
        Objects.requireNonNull(deployment, "deployment");
        return of(new LiveScene(deployment), contract);
    }

    /**
     * Begins to keep account in a scene, such as the run of a simulation; it is in the scene's {@link Scene#history}.
     *
     * @throws IllegalArgumentException when its deployment has sentinels
     */
    public static WriteLedger of(Scene scene, LossContract contract) {
        Objects.requireNonNull(contract, "contract");
        Objects.requireNonNull(scene, "scene");
        return new WriteLedger(scene, contract);
    }

    /** Runs {@code write}, which sets a string; what it throws leaves it open whether it was done. */
    public void set(String key, String value, Runnable write) {
        write(Kind.WRITE, key, value, write);
    }

    /** Runs {@code write}, which adds a member to a set; what it throws leaves it open whether it was done. */
    public void add(String key, String member, Runnable write) {
        write(Kind.ADD, key, member, write);
    }

    /** Runs {@code write}, which appends an element to a list; what it throws leaves it open whether it was done. */
    public void append(String key, String element, Runnable write) {
        write(Kind.APPEND, key, element, write);
    }

    private void write(Kind kind, String key, String argument, Runnable write) {
        History.Pending pending = scene.history().invoke("ledger", kind, key, argument);
        try {
            write.run();
        } catch (RuntimeException | Error e) {
            pending.unknown();
            throw e;
        }
        receipt(kind, key, argument).ifPresentOrElse(receipt -> pending.ok(null, receipt), pending::unknown);
    }

    /**
     * Of the master that has it now. One that dies at once takes its answer with it: then nobody can judge the write.
     */
    private Optional<Receipt> receipt(Kind kind, String key, String argument) {
        return Backstage.of(scene.deployment(), Launcher.class).query(() -> {
            losses.onChange();
            for (ClusterNode node : scene.deployment().nodes()) {
                if (node.isRunning() && node.isMaster() && holds(node, kind, key, argument)) {
                    return Optional.of(Receipt.of(node));
                }
            }
            return Optional.empty();
        });
    }

    private static boolean holds(ClusterNode node, Kind kind, String key, String argument) {
        try {
            return switch (kind) {
                case ADD -> Long.valueOf(1).equals(Backstage.administer(node, "SISMEMBER", key, argument));
                case APPEND -> Backstage.administer(node, "LPOS", key, argument) != null;
                default -> argument.equals(Backstage.administer(node, "GET", key));
            };
        } catch (RedisErrorException other) {
            return false; // it does not serve the key, or has something else there
        }
    }

    /**
     * Reads what is left of all that was written, and judges what is gone. To be called when faults are healed and the
     * deployment has converged.
     *
     * @throws InvariantViolation when a key cannot be read
     */
    public LossReport report() {
        return losses.report();
    }

    /** What was written, in the order in which it was. */
    public List<Operation> writes() {
        return scene.history().operations();
    }
}
