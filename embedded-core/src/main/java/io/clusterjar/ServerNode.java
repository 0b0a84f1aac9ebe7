package io.clusterjar;

import io.clusterjar.launch.Member;
import io.clusterjar.net.Address;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;

/**
 * A server of a deployment, whatever it serves, and what a test does to its process, its machine, its disk and its
 * clock. The object stays the same through crashes and restarts.
 *
 * <p>Any thread may use it that is not a node's own. What it tells is how things stand at the moment of the call.
 *
 * @since 0.1.0
 */
public abstract sealed class ServerNode implements Endpoint permits ClusterNode, SentinelNode, ProxyNode {
    private final RedisDeployment deployment;
    private final Member member;
    private final NodeClock clock;
    private final NodeDisk disk;

    ServerNode(RedisDeployment deployment, Member member) {
        this.deployment = deployment;
        this.member = member;
        this.clock = new MemberClock(deployment, this);
        this.disk = new NodeDisk(deployment, this);
    }

    /** Who stands for whoever lives at a place. */
    static ServerNode at(RedisDeployment deployment, Member member) {
        return switch (member.kind()) {
            case REDIS, PROCESS, EXTERNAL -> new ClusterNode(deployment, member);
            case SENTINEL -> new SentinelNode(deployment, member);
            case PROXY -> new ProxyNode(deployment, member);
            case OTHER -> throw new IllegalArgumentException(member.name() + " is nothing that a test could hold");
        };
    }

    Member member() {
        return member;
    }

    @Override
    public RedisDeployment deployment() {
        return deployment;
    }

    /** Its name within the deployment: {@code node-1} and so on for Redis nodes, masters first,
     * {@code sentinel-1} and so on for sentinels. */
    @Override
    public String name() {
        return member.name();
    }

    /** Where clients connect: a loopback address. */
    public String host() {
        return door().host();
    }

    /** Who listens everywhere is found at the loopback. */
    private Address door() {
        Address bound = member.address();
        return bound.isEverywhere() ? bound.nearby() : bound;
    }

    /** The port on which clients connect. It stays the same through crashes and restarts. */
    public int port() {
        return door().port();
    }

    /** {@code host:port}. */
    public String address() {
        return door().toString();
    }

    /** Where clients connect. */
    public InetSocketAddress socketAddress() {
        return new InetSocketAddress(host(), port());
    }

    /** What became of its process; {@link NodeState#DOWN} when its deployment is closed. */
    public NodeState state() {
        return switch (member.state()) {
            case RUNNING -> member.isAsleep() ? NodeState.PAUSED : NodeState.RUNNING;
            case PAUSED -> NodeState.PAUSED;
            case DOWN -> NodeState.DOWN;
        };
    }

    /** Its state in a word for people, who want to know why it stands still. */
    String condition() {
        return member.isAsleep() ? "asleep" : state().name().toLowerCase(Locale.ROOT);
    }

    /** Whether it runs: neither paused nor down. */
    public boolean isRunning() {
        return state() == NodeState.RUNNING;
    }

    /** Refuses a node that is not one of {@code deployment}: about such there would be no answer, or a wrong one. */
    static void requireIn(RedisDeployment deployment, String parameter, ServerNode node) {
        Objects.requireNonNull(node, parameter);
        if (node.deployment != deployment) {
            throw new IllegalArgumentException(parameter + "=" + node + " belongs to another deployment");
        }
    }

    // ---- life and death

    /**
     * Stops the process where it stands, as {@code SIGSTOP} does: its sockets accept, nobody answers, its timers wait.
     * Healed by {@link #resume()} as well.
     *
     * @throws IllegalStateException when it does not run
     */
    public Fault pause() {
        return deployment.lives().pause(this);
    }

    /**
     * As {@link #pause()}; it goes on by itself after {@code duration} of cluster time.
     *
     * @param duration more than zero, and no more than fifty years
     * @throws IllegalStateException when it does not run
     */
    public Fault pause(Duration duration) {
        Objects.requireNonNull(duration, "duration");
        return deployment.lives().pause(this, duration);
    }

    /** Lets a paused node go on. Without effect when it is not paused. */
    public void resume() {
        deployment.lives().resume(this);
    }

    /** Kills the process, as {@code kill -9} does; as {@link #crash(CrashMode)}. */
    public Fault crash() {
        return crash(CrashMode.PROCESS);
    }

    /**
     * Kills the node or its whole machine. Its memory is gone; {@link #restart()} brings it back, and so does closing
     * the fault, unless it lives again already. Without effect when down.
     *
     * @throws IllegalStateException when its power cannot be lost, because its files are in a directory
     */
    public Fault crash(CrashMode mode) {
        Objects.requireNonNull(mode, "mode");
        return deployment.lives().crash(this, mode);
    }

    /** Ends the node in order, as SIGTERM does: with save points it saves its data first. Without effect when down. */
    public void stop() {
        deployment.lives().stop(this);
    }

    /**
     * Starts the node again on the same ports with what is on its disk: its {@code nodes.conf}, and its data if it had
     * saved them, which it does by itself only with save points, as by {@code config("save", "3600 1")} or in a
     * directory. What its master has sent a replica in a full synchronisation is not kept, as Redis does in
     * {@code dump.rdb}: killed together, and started without its master, it is empty. A running node is stopped in
     * order first. A master says {@code cluster_state:fail} for its first seconds, as in Redis:
     * {@code await().clusterOk()} waits for them.
     *
     * <p>With {@code key-load-delay} the node replies {@code LOADING} for that many microseconds of cluster time per
     * key, and this method waits for up to 60 seconds. In virtual time, or while the clock is frozen, it returns at
     * once, and the node is loading until the clock has advanced.
     */
    public void restart() {
        deployment.lives().startAgain(this, false);
    }

    /** As {@link #restart()}, but on an empty disk: in a cluster it comes back as a new node that knows nobody. */
    public void restartWithoutData() {
        deployment.lives().startAgain(this, true);
    }

    /** Its disk. */
    public NodeDisk disk() {
        return disk;
    }

    /** Its clock. */
    public NodeClock clock() {
        return clock;
    }

    @Override
    public String toString() {
        return member.name() + " (" + address() + ")";
    }
}
