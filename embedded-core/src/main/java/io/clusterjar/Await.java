package io.clusterjar;

import io.clusterjar.runtime.World;
import io.clusterjar.time.TimeLimits;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Waits for what a test needs to be true. The questions are answered by what happens in the nodes, never by sleeping:
 * they are looked at again after each turn of the nodes, and the call returns in the very turn in which they hold.
 *
 * <pre>{@code
 * cluster.await().masterOf("cart:42").isNot(old);
 * cluster.await().atMost(Duration.ofSeconds(5)).converged();
 * cluster.await().fastForward().masterOf("cart:42").isNot(old); // node timeouts pass in milliseconds
 * }</pre>
 *
 * <p>Deadlines are in real time. In virtual time they are in the cluster's, and {@link #fastForward()} puts
 * {@link #FAST_FORWARD_LIMIT} in their place.
 *
 * <p>Immutable; may be used by any thread that is not a node's own. When the deadline passes, {@link
 * AwaitTimeoutException} says what was awaited and how every node stood.
 *
 * @since 0.1.0
 */
public final class Await {
    /** Deadline when none is given, in real time. */
    public static final Duration DEFAULT_DEADLINE = Duration.ofSeconds(60);

    /** How much cluster time {@link #fastForward()} may pass before it gives up. */
    public static final Duration FAST_FORWARD_LIMIT = Duration.ofHours(1);

    private final RedisDeployment deployment;
    private final Duration deadline;
    private final boolean fastForward;

    Await(RedisDeployment deployment, Duration deadline, boolean fastForward) {
        this.deployment = deployment;
        this.deadline = deadline;
        this.fastForward = fastForward;
    }

    /**
     * The same with another deadline. It also ends waits for this deployment inside a condition, such as that of a
     * {@link LocalClient}. Other code that blocks in a condition is not interrupted: give it a timeout of its own.
     *
     * @param realTime more than zero, up to fifty years; real time, whatever the cluster's clock does; in virtual time,
     *     the cluster's
     */
    public Await atMost(Duration realTime) {
        Objects.requireNonNull(realTime, "realTime");
        if (realTime.isZero() || realTime.isNegative()) {
            throw new IllegalArgumentException("realTime=" + realTime + " is not more than zero");
        }
        return new Await(deployment, TimeLimits.checkSize("realTime", realTime), fastForward);
    }

    /**
     * The same, but the cluster's clock runs at full speed while waiting: it jumps from event to event, so that a node
     * timeout of 15 s passes in milliseconds. Times to live of keys pass as well. After {@link #FAST_FORWARD_LIMIT} of
     * cluster time it gives up, or, where other threads have a part in what is awaited ({@link #until} and its like), goes
     * on without hurry to the deadline.
     */
    public Await fastForward() {
        return new Await(deployment, deadline, true);
    }

    /**
     * Waits for the master of the slot that {@code key} is in. With sentinels, {@code key} is the name of a master.
     *
     * @throws ClusterjarException if the deployment has several standalone masters, so that the key is ambiguous
     */
    public MasterAwait masterOf(String key) {
        Objects.requireNonNull(key, "key");
        deployment.requireKeyIdentifiesMaster(key);
        return new MasterAwait("master of key \"" + key + "\"", () -> deployment.masterOrNull(key));
    }

    /**
     * Waits for the master that the sentinels monitor under {@code name}.
     *
     * @throws ClusterjarException if the deployment has no sentinels
     */
    public MasterAwait masterNamed(String name) {
        Objects.requireNonNull(name, "name");
        if (!(deployment instanceof EmbeddedSentinel)) {
            throw new ClusterjarException(
                    "Cannot wait for the master named \"" + name + "\" without sentinels. Use masterOf(key).");
        }
        return new MasterAwait("master \"" + name + "\"", () -> deployment.masterOrNull(name));
    }

    /**
     * Waits for the master of {@code slot}, 0 to 16383.
     *
     * @throws ClusterjarException if the deployment has several masters and is not a cluster
     */
    public MasterAwait masterOfSlot(int slot) {
        EmbeddedCluster.checkSlot(slot);
        deployment.requireSlotIdentifiesMaster(slot);
        return new MasterAwait("master of slot " + slot, () -> deployment.masterOfSlotOrNull(slot));
    }

    /** Waits for something that one node knows or is. */
    public NodeAwait node(ClusterNode node) {
        ClusterNode.requireIn(deployment, "node", node);
        return new NodeAwait(node);
    }

    /**
     * Waits until at least one Redis node is running and every running node reports {@code cluster_state:ok}. A node
     * without cluster mode is OK while it is running.
     */
    public void clusterOk() {
        standing("cluster_state:ok on every running node", deployment::clusterOk);
    }

    /**
     * Waits until the cluster is whole: every running node shows the same owner for every slot and {@code
     * cluster_state:ok}, nobody suspects a running node, no slot is open, and every running replica of a running master
     * has all that its master has. If the owner of a slot is down or paused, this waits for the failover.
     *
     * <p>A standalone deployment has converged when each master, or a replica that replaced it, is running, and every
     * running replica is in sync with a running master.
     *
     * <p>An isolated node is still running, so this can return before the other nodes detect a network fault. Use
     * {@code masterOf(key).isNot(master)} to wait for the failover of an isolated master.
     */
    public void converged() {
        standing("converged", deployment::converged);
    }

    /**
     * Waits until at least one Redis node is running and every running replica of a running master has caught up with
     * it. Nodes that are down or paused, and their replicas, are skipped. Use {@link #converged} to require running
     * masters as well. To ensure that a write survives a failover, call this before stopping the master.
     */
    public void replicated() {
        standing("replicated", deployment::runningAndReplicated);
    }

    /**
     * Waits until {@code condition} holds.
     *
     * <pre>{@code
     * cluster.await().fastForward().until("the cart is back", () -> "book".equals(jedis.get("cart:42")));
     * }</pre>
     *
     * @param description what the message calls it when the deadline passes
     * @param condition looked at after each turn of the nodes and ten times a second, with {@link #fastForward} after
     *     every 50 ms of cluster time. The nodes go on meanwhile, so it may ask them through a real client, and look at
     *     what the application does on other threads. It does not hold yet when it throws, as clients do in the middle
     *     of a fail-over. What has to be true at one and the same moment is asked by
     *     {@link RedisDeployment#atOneMoment}.
     * @throws AwaitTimeoutException when it does not hold by the deadline; its cause is what the condition threw last,
     *     if it did
     * @throws IllegalStateException when the thread is interrupted meanwhile
     */
    public void until(String description, Condition condition) {
        Objects.requireNonNull(condition, "condition");
        Objects.requireNonNull(description, "description");
        Attempts attempts = new Attempts(condition);
        try {
            deployment.checkOpen();
            held(description, Behind.ask(() -> world().poll(attempts, deadline, longestJump())));
        } catch (AwaitTimeoutException e) {
            throw attempts.explain(e);
        }
    }

    /**
     * Waits until something is done that runs on other threads, such as an asynchronous command of a client, and lets
     * cluster time pass meanwhile as it is told to.
     *
     * @return its result
     * @throws CompletionException when it failed; the cause is why
     * @throws java.util.concurrent.CancellationException when it was cancelled
     */
    public <T extends @Nullable Object> T resultOf(Future<T> future) {
        Objects.requireNonNull(future, "future");
        until("the result of " + future, future::isDone);
        try {
            return future.get();
        } catch (ExecutionException e) {
            throw new CompletionException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted with the result at hand", e);
        }
    }

    /** Waits for what the nodes themselves know: they stand still while it is looked at, so it is of one moment. */
    void standing(String description, BooleanSupplier condition) {
        deployment.checkOpen();
        held(description, Behind.ask(() -> world().await(condition, deadline, longestJump())));
    }

    private World world() {
        return deployment.launcher().world();
    }

    private Duration longestJump() {
        return fastForward && !deployment.isReal() ? FAST_FORWARD_LIMIT : Duration.ZERO;
    }

    private void held(String description, boolean held) {
        if (!held) {
            String most = longestJump().isZero() ? "" : " or " + FAST_FORWARD_LIMIT + " of cluster time";
            throw new AwaitTimeoutException(
                    "awaited, but not within " + deadline + most + ": " + description + "\n" + deployment.describe());
        }
    }

    /**
     * Waits until assertions pass, of whatever library:
     *
     * <pre>{@code
     * cluster.await().fastForward().untilAsserted(() -> assertThat(cluster).masterOf("cart:42").isNot(old));
     * }</pre>
     *
     * @param assertions run as the condition of {@link #until} is
     * @throws AwaitTimeoutException when they still fail at the deadline; its cause is the last failure
     */
    public void untilAsserted(Assertions assertions) {
        Objects.requireNonNull(assertions, "assertions");
        until("assertions that pass", () -> {
            assertions.run();
            return true;
        });
    }

    /** What {@link #until} waits for. */
    @FunctionalInterface
    public interface Condition {
        /**
         * Whether it holds now.
         *
         * @throws Exception whatever it likes: it does not hold yet
         */
        boolean holds() throws Exception;
    }

    /** What {@link #untilAsserted} runs. */
    @FunctionalInterface
    public interface Assertions {
        /**
         * Returns when all is as it should be.
         *
         * @throws Exception whatever it likes, as an {@link AssertionError}: it is not so yet
         */
        void run() throws Exception;
    }

    /** Questions about the master of a slot. */
    public final class MasterAwait {
        private final String subject;
        private final Supplier<@Nullable ClusterNode> master;

        private MasterAwait(String subject, Supplier<@Nullable ClusterNode> master) {
            this.subject = subject;
            this.master = master;
        }

        /** Waits until a running node other than {@code old} is it; that node. */
        public ClusterNode isNot(ClusterNode old) {
            ClusterNode.requireIn(deployment, "old", old);
            return found(subject + " is not " + old.name(), node -> node != old);
        }

        /** Waits until {@code node} is it. */
        public ClusterNode is(ClusterNode node) {
            ClusterNode.requireIn(deployment, "node", node);
            return found(subject + " is " + node.name(), found -> found == node);
        }

        /** Waits until a running node is it; that node. */
        public ClusterNode isKnown() {
            return found(subject + " is known", node -> true);
        }

        private ClusterNode found(String description, java.util.function.Predicate<ClusterNode> wanted) {
            AtomicReference<@Nullable ClusterNode> found = new AtomicReference<>();
            standing(description, () -> {
                ClusterNode node = master.get();
                found.set(node);
                return node != null && wanted.test(node);
            });
            return Objects.requireNonNull(found.get());
        }
    }

    /** Questions about one node. */
    public final class NodeAwait {
        private final ClusterNode node;

        private NodeAwait(ClusterNode node) {
            this.node = node;
        }

        /** Waits until it runs. */
        public void isRunning() {
            standing(node.name() + " runs", node::isRunning);
        }

        /** Waits until it has no process: it crashed, failed or was stopped. */
        public void isDown() {
            standing(node.name() + " is down", () -> node.state() == NodeState.DOWN);
        }

        /** Waits until it is a master. */
        public void isMaster() {
            standing(node.name() + " is a master", () -> node.isRunning() && node.role() == NodeRole.MASTER);
        }

        /** Waits until it is a replica. */
        public void isReplica() {
            standing(node.name() + " is a replica", () -> node.isRunning() && node.role() == NodeRole.REPLICA);
        }

        /** Waits until it is a replica of {@code master} and its link is up. */
        public void isReplicaOf(ClusterNode master) {
            ClusterNode.requireIn(deployment, "master", master);
            standing(
                    node.name() + " is a replica of " + master.name(),
                    () -> node.isRunning() && node.isLinkedTo(master));
        }

        /** Waits until it says {@code cluster_state:ok}. */
        public void isClusterOk() {
            standing(node.name() + " says cluster_state:ok", () -> node.isRunning() && node.isClusterOk());
        }

        /** Waits until it says {@code cluster_state:fail}. */
        public void isClusterDown() {
            standing(node.name() + " says cluster_state:fail", () -> node.isRunning() && !node.isClusterOk());
        }

        /** Waits until it holds {@code other} for failed. */
        public void seesFailed(ClusterNode other) {
            ClusterNode.requireIn(deployment, "other", other);
            standing(
                    node.name() + " holds " + other.name() + " for failed",
                    () -> node.isRunning() && node.seesFailed(other));
        }
    }
}
