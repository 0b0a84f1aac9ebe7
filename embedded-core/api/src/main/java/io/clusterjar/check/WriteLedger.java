package io.clusterjar.check;

import io.clusterjar.ClusterNode;
import io.clusterjar.RedisDeployment;
import io.clusterjar.RedisErrorException;
import io.clusterjar.access.Handles;
import io.clusterjar.internal.check.LostWritesCheck;
import io.clusterjar.internal.deployment.Server;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;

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
 * <p>{@link RedisDeployment#lostWrites} lists the lost writes of every client without a ledger, and judges them by the
 * same rules. A ledger also reads the keys back, so it detects a write that is missing for any other reason. While a
 * ledger is reachable, the deployment keeps up to 64 MB of its latest writes, about 800,000. Older writes are judged
 * by their receipts, as {@link Invariants#lostWritesAreExcused} describes.
 *
 * @since 0.1.0
 */
public final class WriteLedger {
    private final RedisDeployment deployment;
    private final History history;
    private final LostWritesCheck losses;

    private WriteLedger(RedisDeployment deployment, History history, long startNs, LossContract contract) {
        this.deployment = deployment;
        this.history = history;
        this.losses = new LostWritesCheck(Handles.deployment(deployment), history, startNs, contract);
    }

    /**
     * Starts a ledger for a deployment in real or virtual time.
     *
     * @param deployment a deployment of embedded nodes
     * @param contract the permitted losses
     * @return the ledger
     */
    public static WriteLedger of(RedisDeployment deployment, LossContract contract) {
        Objects.requireNonNull(contract, "contract");
        Objects.requireNonNull(deployment, "deployment");
        LongSupplier nowNs = Handles.deployment(deployment).launcher().runtime().time()::nowNs;
        long startNs = nowNs.getAsLong();
        return new WriteLedger(deployment, new History(() -> nowNs.getAsLong() - startNs), startNs, contract);
    }

    /**
     * Starts a ledger that records into the {@link Scene#history} of a scene.
     *
     * @param scene the scene, such as a simulation run
     * @param contract the permitted losses
     * @return the ledger
     */
    public static WriteLedger of(Scene scene, LossContract contract) {
        Objects.requireNonNull(contract, "contract");
        Objects.requireNonNull(scene, "scene");
        long startNs = LostWritesCheck.startNsOf(Handles.deployment(scene.deployment()), scene::nowMs);
        return new WriteLedger(scene.deployment(), scene.history(), startNs, contract);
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
        History.Pending pending = history.invoke("ledger", kind, key, argument);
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
        return Handles.deployment(deployment).query(() -> {
            for (ClusterNode node : deployment.nodes()) {
                if (node.isRunning() && node.isMaster() && containsWrite(Handles.server(node), kind, key, argument)) {
                    return Optional.of(new Receipt(node.name(), node.replicationOffset(), node.replicationId()));
                }
            }
            return Optional.empty();
        });
    }

    private static boolean containsWrite(Server node, Kind kind, String key, String argument) {
        try {
            return switch (kind) {
                case ADD -> Long.valueOf(1).equals(node.administer("SISMEMBER", key, argument));
                case APPEND -> node.administer("LPOS", key, argument) != null;
                default -> argument.equals(node.administer("GET", key));
            };
        } catch (RedisErrorException _) {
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
        return history.operations();
    }
}
