package io.clusterjar;

import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.engine.port.time.TimeLimits;
import io.clusterjar.internal.deployment.ClusterTopology;
import io.clusterjar.internal.deployment.DeploymentTopology;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.deployment.Waiter;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Waits for a state of the deployment. Built-in conditions are evaluated after every event-loop iteration, so a wait
 * returns as soon as its condition holds.
 *
 * <pre>{@code
 * cluster.await().masterOf("cart:42").isNot(old);
 * cluster.await().atMost(Duration.ofSeconds(5)).converged();
 * cluster.await().fastForward().masterOf("cart:42").isNot(old); // node timeouts pass in milliseconds
 * }</pre>
 *
 * <p>The timeout is measured in real time. In virtual time it is measured in cluster time, and {@link #fastForward()}
 * replaces it with {@link #FAST_FORWARD_LIMIT}. A wait that times out throws {@link AwaitTimeoutException}.
 *
 * <p>Immutable and thread-safe. Do not wait on a node's event-loop thread.
 *
 * @since 0.1.0
 */
public final class Await {
    /** The default timeout, 60 seconds. */
    public static final Duration DEFAULT_DEADLINE = Waiter.DEFAULT_TIMEOUT;

    /** The maximum cluster time that {@link #fastForward()} skips in one wait, one hour. */
    public static final Duration FAST_FORWARD_LIMIT = Waiter.FAST_FORWARD_LIMIT;

    private final RedisDeployment deployment;
    private final DeploymentTopology topology;
    private final Waiter waiter;

    Await(RedisDeployment deployment, Waiter waiter) {
        this.deployment = deployment;
        this.topology = deployment.internal().topology();
        this.waiter = waiter;
    }

    /**
     * Returns a copy with a different timeout. The timeout also ends nested waits on this deployment, such as a
     * {@link LocalClient} call in a condition. Other blocking code in a condition is not interrupted and needs its own
     * timeout.
     *
     * @param realTime positive, at most 50 years; in virtual time it is measured in cluster time
     */
    public Await atMost(Duration realTime) {
        Objects.requireNonNull(realTime, "realTime");
        if (realTime.isZero() || realTime.isNegative()) {
            throw new IllegalArgumentException("realTime=" + Durations.format(realTime) + " must be positive");
        }
        return new Await(deployment, waiter.atMost(TimeLimits.checkMagnitude("realTime", realTime)));
    }

    /**
     * Returns a copy that advances the cluster clock from event to event while it waits. A node timeout of 15 seconds
     * then passes in milliseconds, and keys expire accordingly.
     *
     * <p>Built-in conditions time out after {@link #FAST_FORWARD_LIMIT} of cluster time. {@link #until},
     * {@link #untilAsserted} and {@link #resultOf} may depend on other threads, so they continue at normal speed until
     * the timeout.
     */
    public Await fastForward() {
        return new Await(deployment, waiter.fastForward());
    }

    /**
     * Returns the conditions on the master of a key's slot. With Sentinel, use {@link #masterNamed}; this method
     * then treats {@code key} as a master name.
     *
     * <p>With several standalone masters, the wait throws a {@link ClusterjarException}. Use {@link #node} there.
     */
    public MasterAwait masterOf(String key) {
        Objects.requireNonNull(key, "key");
        return new MasterAwait("master of key \"" + key + "\"", () -> topology.onlyMasterOrNull(key));
    }

    /**
     * Returns the conditions on the master that the sentinels monitor under {@code name}.
     *
     * @throws ClusterjarException if the deployment has no sentinels
     */
    public MasterAwait masterNamed(String name) {
        Objects.requireNonNull(name, "name");
        if (topology.masterNames().isEmpty()) {
            throw new ClusterjarException(
                    "Cannot wait for the master named \"" + name + "\" without sentinels. Use masterOf(key).");
        }
        return new MasterAwait("master \"" + name + "\"", () -> topology.masterOrNull(name));
    }

    /**
     * Returns the conditions on the master of a slot.
     *
     * <p>With several masters outside a cluster, the wait throws a {@link ClusterjarException}.
     *
     * @param slot 0 to 16383
     */
    public MasterAwait masterOfSlot(int slot) {
        ClusterTopology.checkSlot(slot);
        return new MasterAwait("master of slot " + slot, () -> topology.onlyMasterOfSlotOrNull(slot));
    }

    /** Returns the conditions on one node. */
    public NodeAwait node(ClusterNode node) {
        ClusterNode.requireIn(deployment, "node", node);
        return new NodeAwait(node);
    }

    /**
     * Waits until at least one Redis node is running and every running node reports {@code cluster_state:ok}. A node
     * without cluster mode is OK while it is running.
     */
    public void clusterOk() {
        waiter.clusterOk();
    }

    /**
     * Waits until nothing is about to change, and the masters accept writes. That is the case when:
     *
     * <ul>
     *   <li>The running servers agree on the masters, and suspect no running node. No failover or slot migration is in
     *       progress. If a master is down or paused, this waits for its failover.
     *   <li>The running servers that monitor each other can communicate: cluster nodes, a replica and its master, and a
     *       sentinel and its nodes. Their link is neither cut nor slower than its timeout, and no ping has been
     *       overdue for a third of that timeout.
     *   <li>Every running replica of a running master has caught up.
     *   <li>Every running master has the replicas that {@code min-replicas-to-write} requires, and their recent
     *       acknowledgements. No disk error, script or {@code CLIENT PAUSE} blocks its writes. Memory is not checked.
     * </ul>
     *
     * <p>A fault may stay active if it prevents none of this, such as a small latency or a crashed replica. Otherwise,
     * the wait times out and names the cause. To wait for the failover of a master that stays isolated, use
     * {@code masterOf(key).isNot(master)}. A fault that depends on chance or on the traffic, such as packet loss,
     * counts only once a ping is overdue. On real servers, bus pings, manual failovers, client pauses, scripts and disk
     * errors are not checked.
     *
     * <p>Use {@link #fastForward()} after a fault. TCP retransmits many seconds after a black hole has healed. As in
     * Redis, a sentinel corrects a replica that has missed a failover only after {@code failover-timeout}.
     */
    public void converged() {
        waiter.converged();
    }

    /**
     * Waits until at least one Redis node is running and every running replica of a running master has caught up with
     * it. Nodes that are down or paused, and their replicas, are skipped. That includes a replica that has missed a
     * Sentinel failover. Use {@link #converged} to require running masters as well. To ensure that a write survives a
     * failover, call this before stopping the master.
     */
    public void replicated() {
        waiter.waitFor("the replicas to catch up", topology::runningAndReplicated);
    }

    /**
     * Waits until a condition is true. The nodes keep running, so the condition may use a real client. To read several
     * values consistently, use {@link RedisDeployment#queryAtomically}.
     *
     * <pre>{@code
     * cluster.await().fastForward().until("the cart is back", () -> "book".equals(jedis.get("cart:42")));
     * }</pre>
     *
     * @param description completes the timeout message "Timed out after 60s waiting until ..."
     * @param condition evaluated after every event-loop iteration and ten times per second, or every 50 ms of cluster
     *     time with {@link #fastForward}; an exception counts as false
     * @throws AwaitTimeoutException on timeout; the cause is the exception of the last attempt, if any
     * @throws IllegalStateException if the thread is interrupted
     */
    public void until(String description, Condition condition) {
        Objects.requireNonNull(condition, "condition");
        Objects.requireNonNull(description, "description");
        waiter.poll(description, condition::holds);
    }

    /**
     * Waits for a future, such as an asynchronous client command, and returns its result. Cluster time passes as it
     * does in {@link #until}.
     *
     * @throws CompletionException if the future failed
     * @throws java.util.concurrent.CancellationException if the future was cancelled
     */
    public <T extends @Nullable Object> T resultOf(Future<T> future) {
        Objects.requireNonNull(future, "future");
        until("the result of " + future + " is available", future::isDone);
        try {
            return future.get();
        } catch (ExecutionException e) {
            throw new CompletionException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while reading the result of a completed future", e);
        }
    }

    /**
     * Starts a blocking call on its own thread, and returns once the call is blocked or done. The test can then inject
     * faults and advance the clock. The timeout and {@link #fastForward()} apply to {@link BlockingCall#result()}.
     *
     * <pre>{@code
     * BlockingCall<String> call = cluster.await().inBackground(() -> carts.loadWithRetries("cart:42"));
     * cluster.clock().advance(Duration.ofMinutes(4));
     * assertThrows(RedisCommandTimeoutException.class, call::result);
     * }</pre>
     *
     * <p>This method and every advance stop the clock while the call computes or is in {@link Thread#sleep}, so no
     * cluster time passes between its retries. If the call neither blocks nor returns within the timeout, for example
     * because it polls, they interrupt it and throw {@link ClusterjarException}.
     *
     * <p>The call is blocked while it waits for a command that it has sent on an open connection with
     * {@link ClusterClock#lettuceResources}. Any other wait, such as that of Jedis for a reply, counts after 50 ms of
     * real time without activity, or two seconds after such a command. On an overloaded machine, the clock can then
     * move before the call has read a reply.
     *
     * <p>A reset, the cleanup between tests and closing the deployment interrupt the call. Closing waits five seconds
     * for its thread. At most 1,000 calls can run at once.
     *
     * @throws UnsupportedOperationException in virtual time
     * @since 0.1.0
     */
    public <T extends @Nullable Object> BlockingCall<T> inBackground(Callable<T> call) {
        return new BlockingCall<>(waiter.start(Objects.requireNonNull(call, "call")), waiter);
    }

    /**
     * Retries assertions of any library until they pass.
     *
     * <pre>{@code
     * cluster.await().fastForward().untilAsserted(() -> assertThat(cluster).masterOf("cart:42").isNot(old));
     * }</pre>
     *
     * @param assertions run as often as the condition of {@link #until}
     * @throws AwaitTimeoutException on timeout; the cause is the last failure
     */
    public void untilAsserted(Assertions assertions) {
        Objects.requireNonNull(assertions, "assertions");
        until("the assertions pass", () -> {
            assertions.run();
            return true;
        });
    }

    /** A condition for {@link #until}. */
    @FunctionalInterface
    public interface Condition {
        /**
         * Returns whether the condition is true.
         *
         * @throws Exception any exception, which counts as false
         */
        boolean holds() throws Exception;
    }

    /** Assertions for {@link #untilAsserted}. */
    @FunctionalInterface
    public interface Assertions {
        /**
         * Runs the assertions.
         *
         * @throws Exception any exception, which causes a retry, as an {@link AssertionError} does
         */
        void run() throws Exception;
    }

    /** Conditions on the master of a slot or of a Sentinel master name. */
    public final class MasterAwait {
        private final String subject;
        private final Supplier<@Nullable Server> master;

        private MasterAwait(String subject, Supplier<@Nullable Server> master) {
            this.subject = subject;
            this.master = master;
        }

        /** Waits until a running node other than {@code old} is the master, and returns that node. */
        public ClusterNode isNot(ClusterNode old) {
            ClusterNode.requireIn(deployment, "old", old);
            boolean hasReplicas = false;
            for (ClusterNode node : deployment.nodes()) {
                hasReplicas = hasReplicas || !node.managedNode().startRole().isMaster() || !node.isMaster();
            }
            String hint = hasReplicas ? "" : ". There is no replica to promote; configure replicas = 1";
            return awaitMaster("the " + subject + " to change from " + old.name() + hint, node -> node != old.server());
        }

        /** Waits until {@code node} is the master, and returns it. */
        public ClusterNode is(ClusterNode node) {
            ClusterNode.requireIn(deployment, "node", node);
            return awaitMaster("the " + subject + " to be " + node.name(), found -> found == node.server());
        }

        /** Waits until any running node is the master, and returns that node. */
        public ClusterNode isKnown() {
            return awaitMaster("a running " + subject, _ -> true);
        }

        /** Waits for a running master that is {@code expected}. */
        private ClusterNode awaitMaster(String description, Predicate<Server> expected) {
            AtomicReference<@Nullable Server> found = new AtomicReference<>();
            waiter.waitFor(description, () -> {
                Server node = master.get();
                found.set(node);
                return node != null && expected.test(node);
            });
            return deployment.nodeHandle(Objects.requireNonNull(found.get()));
        }
    }

    /** Conditions on one node. */
    public final class NodeAwait {
        private final ClusterNode node;

        private NodeAwait(ClusterNode node) {
            this.node = node;
        }

        /** Waits until the node is running. */
        public void isRunning() {
            waiter.waitFor(node.name() + " to be running", node::isRunning);
        }

        /** Waits until the node has crashed or stopped. */
        public void isDown() {
            waiter.waitFor(node.name() + " to be down", () -> node.state() == NodeState.DOWN);
        }

        /** Waits until the node is a running master. */
        public void isMaster() {
            awaitRunning("to be a master", node::isMaster);
        }

        /** Waits until the node is a running replica. */
        public void isReplica() {
            awaitRunning("to be a replica", () -> !node.isMaster());
        }

        /** Waits until the node is a replica of {@code master} and its replication link is up. */
        public void isReplicaOf(ClusterNode master) {
            ClusterNode.requireIn(deployment, "master", master);
            awaitRunning("to be a replica of " + master.name(), () -> node.isLinkedTo(master));
        }

        /** Waits until the node reports {@code cluster_state:ok}. */
        public void isClusterOk() {
            awaitRunning("to report cluster_state:ok", node::isClusterOk);
        }

        /** Waits until the node reports {@code cluster_state:fail}. */
        public void isClusterDown() {
            awaitRunning("to report cluster_state:fail", () -> !node.isClusterOk());
        }

        /** Waits until the node marks {@code other} as {@code FAIL}. */
        public void seesFailed(ClusterNode other) {
            ClusterNode.requireIn(deployment, "other", other);
            awaitRunning("to mark " + other.name() + " as FAIL", () -> node.seesFailed(other));
        }

        private void awaitRunning(String description, BooleanSupplier condition) {
            waiter.waitFor(node.name() + " " + description, () -> node.isRunning() && condition.getAsBoolean());
        }
    }
}
