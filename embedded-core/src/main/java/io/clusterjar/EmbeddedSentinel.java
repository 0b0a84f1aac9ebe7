package io.clusterjar;

import io.clusterjar.launch.DeploymentListener;
import io.clusterjar.launch.Launcher;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Masters and replicas in this JVM, with sentinels that watch them and make a replica master when one is down. Real clients
 * ask the sentinels over real ports; the test owns the network, the clock and everybody's life.
 *
 * <pre>{@code
 * try (var redis = EmbeddedSentinel.builder().masters("mymaster", "orders").replicas(2).sentinels(3).quorum(2).start()) {
 *     ClusterNode old = redis.masterOf("mymaster");
 *     old.crash();
 *     redis.await().fastForward().masterOf("mymaster").isNot(old);
 * }
 * }</pre>
 *
 * @since 0.1.0
 */
public final class EmbeddedSentinel extends RedisDeployment {
    private final List<String> names;
    private final String sentinelPassword;
    private final List<SentinelNode> sentinels;
    private final List<Ear> ears = new CopyOnWriteArrayList<>();

    EmbeddedSentinel(Launcher launcher, @Nullable Tls tls, SentinelPlan plan) {
        super(launcher, tls);
        names = plan.shape().names();
        sentinelPassword = plan.config().password();
        sentinels = servers().stream()
                .filter(SentinelNode.class::isInstance)
                .map(SentinelNode.class::cast)
                .toList();
    }

    /** Says what to start. */
    public static EmbeddedSentinelBuilder builder() {
        return new EmbeddedSentinelBuilder();
    }

    // ---- sentinels

    /** All sentinels: {@code sentinel-1} and so on. */
    public List<SentinelNode> sentinels() {
        return sentinels;
    }

    /** The sentinel at {@code index}, from 0. */
    public SentinelNode sentinel(int index) {
        if (index < 0 || index >= sentinels.size()) {
            throw new IllegalArgumentException("index=" + index + " is not within 0 to " + (sentinels.size() - 1));
        }
        return sentinels.get(index);
    }

    /** The addresses of all sentinels as {@code host:port}, which is what clients want for a start. */
    public List<String> sentinelAddresses() {
        return sentinels.stream().map(ServerNode::address).toList();
    }

    /**
     * The password that clients need to ask the sentinels, as these were told it at the start ({@code requirepass}); empty
     * when they need none. That of the Redis nodes is {@link #password}.
     */
    public String sentinelPassword() {
        return sentinelPassword;
    }

    /**
     * Tells {@code listener} what the sentinels tell their subscribers and scripts, from now on until {@link #reset}, or
     * until what is returned is closed.
     */
    public SentinelListener.Registration listen(SentinelListener listener) {
        Objects.requireNonNull(listener, "listener");
        checkOpen();
        Ear ear = new Ear(listener);
        Behind.run(() -> launcher().lives().alsoTell(ear));
        ears.add(ear);
        return ear;
    }

    private final class Ear implements DeploymentListener, SentinelListener.Registration {
        private final SentinelListener listener;
        /** Changed while the sentinels stand still. */
        private boolean gone;

        Ear(SentinelListener listener) {
            this.listener = listener;
        }

        @Override
        public void close() {
            launcher().ifOpen(() -> gone = true);
            ears.remove(this);
        }

        @Override
        public boolean isGone() {
            return gone;
        }

        @Override
        public void onSentinelEvent(String node, String event, String message) {
            if (!gone) {
                listener.onEvent(node, event, message);
            }
        }

        @Override
        public void onScript(String node, List<String> words) {
            if (!gone) {
                listener.onScript(node, words);
            }
        }
    }

    @Override
    public void reset() {
        ears.forEach(Ear::close); // they belong to a test that is over
        super.reset();
    }

    // ---- masters

    /** The names of the masters that were asked for. */
    public List<String> masterNames() {
        return names;
    }

    /**
     * Returns the node that the sentinels report as the master with this name, whether or not it is running. If they
     * disagree, the configuration with the highest epoch wins.
     *
     * @throws IllegalArgumentException if no master has that name
     * @throws IllegalStateException if no sentinel is running
     */
    public ClusterNode masterNamed(String name) {
        Objects.requireNonNull(name, "name");
        ClusterNode named = query(() -> namedOrNull(name));
        if (named == null) {
            throw new ClusterjarException("no sentinel tells who is master of " + name + "\n" + describe());
        }
        return named;
    }

    /**
     * Same as {@link #masterNamed}.
     *
     * @deprecated Use {@link #masterNamed}.
     */
    @Deprecated(since = "0.1.0")
    public ClusterNode masterOf(String name) {
        return masterNamed(name);
    }

    /** Whom the running sentinels name, the one with the newest configuration first. */
    private @Nullable ClusterNode namedOrNull(String name) {
        if (!names.contains(name)) {
            throw new IllegalArgumentException("name=" + name + " is none of " + names);
        }
        SentinelNode newest = null;
        for (SentinelNode sentinel : sentinels) {
            if (sentinel.isRunning() && (newest == null || sentinel.configEpochOf(name) > newest.configEpochOf(name))) {
                newest = sentinel;
            }
        }
        return newest == null ? null : newest.masterOrNull(name);
    }

    /**
     * Whom the sentinels name, for others may have been masters at the start; the first ones while no sentinel runs. In
     * the order of their names.
     */
    @Override
    List<ClusterNode> mastersForProxies() {
        return query(() -> names.stream().map(this::namedOrFirst).toList());
    }

    private ClusterNode namedOrFirst(String name) {
        ClusterNode named = namedOrNull(name);
        return named == null ? nodes().get(names.indexOf(name)) : named;
    }

    /** Only one that runs and is a master itself. */
    @Override
    @Nullable
    ClusterNode masterOrNull(String key) {
        ClusterNode named = namedOrNull(key);
        return named != null && named.isRunning() && named.isMaster() ? named : null;
    }

    @Override
    @Nullable
    ClusterNode masterOfSlotOrNull(int slot) {
        return masterOrNull(names.get(0));
    }

    @Override
    void requireSlotIdentifiesMaster(int slot) {
        if (names.size() > 1) {
            throw new ClusterjarException("The master of slot " + slot + " is ambiguous: the sentinels monitor " + names
                    + ". Use masterOf(name)");
        }
    }

    @Override
    boolean isReady() {
        return replicated() && sentinels.stream().allMatch(sentinel -> sentinel.isSettled(names));
    }

    /**
     * Clients skip a replica with {@code master-link-status err}, so sentinels must not report that after the start.
     */
    @Override
    void announce() {
        query(() -> {
            sentinels.stream()
                    .filter(SentinelNode::isRunning)
                    .map(sentinel -> sentinel.member().sentinel().brain())
                    .forEach(brain -> brain.masters().stream()
                            .filter(master -> names.contains(master.name()))
                            .forEach(brain::onReplicasInSync));
            return null;
        });
    }

    /** All agree who is master, nobody seems down who runs, and the replicas follow. */
    @Override
    boolean converged() {
        for (String name : names) {
            ClusterNode master = masterOrNull(name);
            if (master == null) {
                return false;
            }
            for (SentinelNode sentinel : sentinels) {
                if (sentinel.isRunning() && (sentinel.masterOrNull(name) != master || sentinel.isFailingOver(name))) {
                    return false;
                }
            }
        }
        return nodes().stream().filter(ClusterNode::isRunning).noneMatch(this::isAstray) && replicated();
    }

    /** Whether a running node is held for down, follows nobody who runs, or is a master whom no sentinel names. */
    private boolean isAstray(ClusterNode node) {
        boolean named = names.stream().anyMatch(name -> masterOrNull(name) == node);
        boolean follows = node.master()
                .filter(master -> names.stream().anyMatch(name -> masterOrNull(name) == master))
                .isPresent();
        return !named && !follows
                || sentinels.stream().anyMatch(sentinel -> sentinel.isRunning() && sentinel.suspects(node));
    }
}
