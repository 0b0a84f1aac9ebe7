package io.clusterjar.check;

import io.clusterjar.ClusterNode;
import io.clusterjar.RedisDeployment;
import io.clusterjar.RedisErrorException;
import io.clusterjar.internal.Internals;
import io.clusterjar.internal.check.DeploymentScene;
import io.clusterjar.internal.check.LostWritesWatch;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A record of the writes of any client, which reports the acknowledged writes that were lost and whether Redis'
 * protocol permits each loss.
 *
 * <pre>{@code
 * WriteLedger ledger = WriteLedger.of(cluster, LossContract.of(Duration.ofSeconds(15)));
 * ledger.add("cart:42", "book", () -> jedis.sadd("cart:42", "book"));
 * ...                                       // faults, and more writes
 * cluster.await().fastForward().converged();
 * assertThat(ledger.report().inexcusable()).isEmpty();
 * }</pre>
 *
 * <p>Values, members and elements must be unique within a key, and must not be deleted. Any thread that may block can
 * write; in a simulation, use the threads of the run. If a write throws, the ledger records an unknown outcome and
 * rethrows the exception.
 *
 * <p>Data that a node held before a restart may be lost, regardless of its persistence settings. Test AOF durability
 * separately.
 *
 * @since 0.1.0
 */
public final class WriteLedger {
    private final Scene scene;
    private final LostWritesWatch losses;

    private WriteLedger(Scene scene, LossContract contract) {
        this.scene = scene;
        this.losses = new LostWritesWatch(scene, contract);
    }

    /**
     * Starts a ledger for a deployment in real or virtual time.
     *
     * @param deployment a cluster or standalone deployment
     * @param contract the permitted losses
     * @return the ledger
     * @throws IllegalArgumentException if the deployment has sentinels
     */
    public static WriteLedger of(RedisDeployment deployment, LossContract contract) {
        Objects.requireNonNull(contract, "contract");
        Objects.requireNonNull(deployment, "deployment");
        return of(new DeploymentScene(deployment), contract);
    }

    /**
     * Starts a ledger that records into the {@link Scene#history} of a scene.
     *
     * @param scene the scene, such as a simulation run
     * @param contract the permitted losses
     * @return the ledger
     * @throws IllegalArgumentException if the deployment has sentinels
     */
    public static WriteLedger of(Scene scene, LossContract contract) {
        Objects.requireNonNull(contract, "contract");
        Objects.requireNonNull(scene, "scene");
        return new WriteLedger(scene, contract);
    }

    /**
     * Runs and records a write that sets a string.
     *
     * @param key the key
     * @param value the value
     * @param write the client call that performs the write
     */
    public void set(String key, String value, Runnable write) {
        write(Kind.WRITE, key, value, write);
    }

    /**
     * Runs and records a write that adds a member to a set.
     *
     * @param key the key
     * @param member the member
     * @param write the client call that performs the write
     */
    public void add(String key, String member, Runnable write) {
        write(Kind.ADD, key, member, write);
    }

    /**
     * Runs and records a write that appends an element to a list.
     *
     * @param key the key
     * @param element the element
     * @param write the client call that performs the write
     */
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

    /** Returns a receipt from the master that has the write, or empty if that master has already failed. */
    private Optional<Receipt> receipt(Kind kind, String key, String argument) {
        return Internals.launcher(scene.deployment()).query(() -> {
            losses.onChange();
            for (ClusterNode node : scene.deployment().nodes()) {
                if (node.isRunning() && node.isMaster() && containsWrite(node, kind, key, argument)) {
                    return Optional.of(Receipt.of(node));
                }
            }
            return Optional.empty();
        });
    }

    private static boolean containsWrite(ClusterNode node, Kind kind, String key, String argument) {
        try {
            return switch (kind) {
                case ADD -> Long.valueOf(1).equals(Internals.administer(node, "SISMEMBER", key, argument));
                case APPEND -> Internals.administer(node, "LPOS", key, argument) != null;
                default -> argument.equals(Internals.administer(node, "GET", key));
            };
        } catch (RedisErrorException e) {
            return false; // the node does not serve the key, or the key has another type
        }
    }

    /**
     * Reads all written keys and reports the lost writes. Call this after healing all faults and awaiting convergence.
     *
     * @return the report
     * @throws InvariantViolation if a key cannot be read
     */
    public LossReport report() {
        return losses.report();
    }

    /** {@return all operations of the ledger's history in invocation order, including the reads of earlier reports} */
    public List<Operation> writes() {
        return scene.history().operations();
    }
}
