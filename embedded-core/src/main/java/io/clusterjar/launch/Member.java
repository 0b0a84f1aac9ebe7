package io.clusterjar.launch;

import io.clusterjar.base.Bytes;
import io.clusterjar.client.LocalStream;
import io.clusterjar.command.CommandSpec;
import io.clusterjar.config.Renaming;
import io.clusterjar.launch.DeploymentRecord.Part;
import io.clusterjar.net.Address;
import io.clusterjar.node.ClientDoors;
import io.clusterjar.node.NodeFacts;
import io.clusterjar.node.RedisNode;
import io.clusterjar.node.RedisResident;
import io.clusterjar.node.Resident;
import io.clusterjar.persistence.Disk;
import io.clusterjar.persistence.FaultyDisk;
import io.clusterjar.protocol.Args;
import io.clusterjar.requests.Watchlist;
import io.clusterjar.runtime.NodeHost;
import io.clusterjar.sentinel.SentinelServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A node of a deployment. Its name, address, disk and clock persist across restarts, while each incarnation has a new
 * server instance and host. Changed only at safepoints.
 */
public final class Member {
    /** Returns true if {@code target} is one of this node's addresses. A node may have both a TLS and a plain port. */
    public boolean isAt(@Nullable Address place) {
        RedisResident living = node;
        Address there = place == null ? null : place.nearby();
        if (there == null) {
            return false;
        }
        if (there.equals(address.nearby())) {
            return true;
        }
        return living != null
                ? living.listensAt(there)
                : there.port() == address.port() && ClientDoors.isBoundTo(this.place.config(), address, there.host());
    }

    /** The state of the node's process. */
    public enum State {
        RUNNING,
        PAUSED,
        DOWN
    }

    /** The index of a server outside the roster, such as a proxy. */
    static final int NOT_PLANNED = -1;

    private final int index;
    private final Place place;
    private final FaultyDisk disk;
    /** The address for the next start. A chosen port is kept. */
    private Address home;

    private volatile Address address;
    private volatile State state = State.DOWN;
    /** The number of incarnations so far. */
    private int lives;
    /** True once the current incarnation has loaded its data and started. */
    private boolean started;

    private @Nullable NodeHost host;
    private @Nullable Resident resident;
    /** The instance, if it is a data node. */
    private @Nullable RedisResident node;

    private Watch watch = Watch.NONE;
    private NodeFacts last = NodeFacts.NONE;
    private @Nullable Throwable failure;
    /** In-process connections, including some that have closed. */
    private final List<LocalStream> guests = new ArrayList<>();

    private final PlaceClock clock = new PlaceClock();
    private volatile @Nullable Address followed;
    /** Runs for each restarted instance before it starts. */
    private Consumer<Resident> beginning = living -> {};

    private @Nullable Part notedPart;

    Member(int index, Place place, Disk disk) {
        this.index = index;
        this.place = place;
        this.disk = new FaultyDisk(disk);
        this.home = place.address();
        this.address = home;
    }

    /** Returns the zero-based index in the deployment. */
    public int index() {
        return index;
    }

    public String name() {
        return place.name();
    }

    public Place.Kind kind() {
        return place.kind();
    }

    /** Returns the address that clients connect to. */
    public Address address() {
        return address;
    }

    public State state() {
        return state;
    }

    /** Returns true if the node is running but blocked in {@code DEBUG SLEEP} or on a slow disk. */
    public boolean isAsleep() {
        if (state != State.RUNNING) {
            return false;
        }
        NodeHost living = host;
        return living != null && living.isAsleep();
    }

    /** Returns the role last saved in the deployment's files, or null. Used by the thread that runs the node. */
    @Nullable
    Part notedPart() {
        return notedPart;
    }

    void notedPart(Part part) {
        notedPart = part;
    }

    void wipe() {
        disk.list().forEach(disk::delete);
    }

    FaultyDisk disk() {
        return disk;
    }

    Address home() {
        return home;
    }

    /** Refreshes the address from the instance, and returns true if it has changed. */
    boolean moved() {
        Address now = resident == null ? address : resident.address();
        boolean moved = !now.equals(address);
        address = now;
        return moved;
    }

    Place place() {
        return place;
    }

    /** Returns the running instance, or throws if the node is down. */
    public Resident resident() {
        return living(resident);
    }

    /** Returns the name under which clients call a command, or the original name if the command is disabled. */
    public byte[] clientNameOf(String command) {
        String name = Renaming.nameOf(command, place.config().renamed());
        return Bytes.latin1(name.isEmpty() ? command : name);
    }

    /** Returns a parameter's value at start-up, in configuration file syntax. */
    public String firstParameter(String parameter) {
        return place.config().asWritten(parameter);
    }

    /**
     * Makes this and later incarnations replicate from {@code master}, like {@code replicaof} in redis.conf. With null,
     * they start as masters.
     */
    public void follow(@Nullable Address master) {
        followed = master;
        followAgain();
    }

    public boolean beginsAsMaster() {
        return followed == null;
    }

    /** Sets the master for later incarnations only. */
    void remember(@Nullable Address master) {
        followed = master;
    }

    /** Sets an action that runs for each restarted instance before it starts. */
    void tellNew(Consumer<Resident> told) {
        beginning = told;
    }

    void followAgain() {
        beginning.accept(resident());
        Address master = followed;
        if (master != null) {
            living(node).replicateFrom(master);
        }
    }

    /**
     * Returns the embedded Redis node.
     *
     * @throws IllegalStateException if the node is down or is an external process
     */
    public RedisNode node() {
        if (living(node) instanceof RedisNode ours) {
            return ours;
        }
        throw new IllegalStateException(name() + " is an external process. This needs engine EMBEDDED");
    }

    /** Returns the sentinel, or throws if this node is down or is not one. */
    public SentinelServer sentinel() {
        return resident() instanceof SentinelServer sentinel ? sentinel : noSentinel();
    }

    private SentinelServer noSentinel() {
        throw new IllegalStateException(name() + " is not a sentinel");
    }

    /** Runs an in-process command and returns the RESP2 reply. */
    byte[] execute(Args words) {
        return kind() == Place.Kind.SENTINEL
                ? sentinel().execute(words)
                : living(node).execute(words);
    }

    /** See {@link RedisResident#administer}. */
    byte[] administer(Args words) {
        return living(node).administer(words);
    }

    /** See {@link io.clusterjar.node.Resident#survives}. */
    boolean survives(OutOfMemoryError error) {
        return resident == null || resident.survives(error);
    }

    /** Ends the instance's iteration. An error fails the node, as it would on its loop. */
    void endTurn() {
        NodeHost living = host();
        try {
            resident().endTurn();
        } catch (RuntimeException | Error e) {
            living.fail(e);
            throw e;
        }
    }

    /** See {@link io.clusterjar.node.RedisResident#inTurn}. */
    void inTurn(Runnable visit) {
        if (kind() == Place.Kind.SENTINEL) {
            visit.run();
        } else {
            living(node).inTurn(visit);
        }
    }

    /** See {@link io.clusterjar.node.RedisResident#promise}. */
    @Nullable
    BooleanSupplier promise(boolean now) {
        return kind() == Place.Kind.SENTINEL ? null : living(node).promise(now);
    }

    /** Returns the instance's command table. See {@link RedisResident#commands}. */
    public Supplier<List<CommandSpec>> commands() {
        if (kind() == Place.Kind.SENTINEL) {
            List<CommandSpec> specs = sentinel().commands();
            return () -> specs;
        }
        return living(node).commands();
    }

    private <T> T living(@Nullable T who) {
        if (who == null) {
            Throwable cause = failure;
            throw cause != null
                    ? new IllegalStateException(name() + " is down after a failure: " + cause, cause)
                    : new IllegalStateException(name() + (isDown() ? " is down" : " is not a data node"));
        }
        return who;
    }

    /** Starts the instance once it has loaded its data. */
    void start() {
        resident().start();
        started = true;
    }

    /** Returns whether the server is up but still loads the data that it starts with. */
    public boolean isLoading() {
        return !isDown() && !started;
    }

    boolean hasStarted() {
        return started;
    }

    /** Opens an in-process connection, which closes when the node dies. */
    LocalStream connectLocally(boolean administrative) {
        guests.removeIf(guest -> !guest.isOpen());
        LocalStream guest =
                administrative ? node().connectAsAdministrator() : resident().connectLocally();
        guests.add(guest);
        return guest;
    }

    /** Installs request faults and journals on an embedded node. */
    void watch(Watchlist wanted) {
        if (node instanceof RedisNode ours) {
            ours.watch(wanted);
        }
    }

    public NodeHost host() {
        return living(host);
    }

    public PlaceClock clock() {
        return clock;
    }

    /** Returns the number of the current or last incarnation, starting at 1. */
    int life() {
        return lives;
    }

    boolean isDown() {
        return state == State.DOWN;
    }

    void came(NodeHost newHost, Resident newResident, Watch newWatch) {
        lives++;
        host = newHost;
        clock.begin(newHost.clock());
        resident = newResident;
        node = newResident instanceof RedisResident redis ? redis : null;
        watch = newWatch;
        failure = null;
        home = newResident.address();
        address = home;
        started = false;
        state = State.RUNNING;
    }

    void paused(boolean paused) {
        if (state != State.DOWN) {
            state = paused ? State.PAUSED : State.RUNNING;
        }
    }

    /** Runs the instance's clean shutdown steps. */
    void leaveInOrder() {
        resident().prepareToEnd();
        resident().leaveInOrder();
    }

    void ended() {
        try {
            if (node != null) {
                last = node.facts();
            }
        } catch (OutOfMemoryError e) {
            last = NodeFacts.NONE; // the node must stop regardless
        } finally {
            gone();
        }
    }

    /**
     * Marks the node as down first, for the sake of waiters. Then captures its final status if that is still possible.
     */
    void failed(Throwable cause) {
        failure = cause;
        RedisResident dead = node;
        gone();
        if (dead instanceof RedisNode) {
            try {
                last = dead.facts();
            } catch (RuntimeException | Error e) {
                if (e != cause) { // the JVM may reuse one OutOfMemoryError instance
                    cause.addSuppressed(e);
                }
            }
        }
    }

    private void gone() {
        state = State.DOWN;
        clock.end();
        if (resident != null) {
            resident.died();
        }
        guests.forEach(LocalStream::nodeDied);
        guests.clear();
        resident = null;
        node = null;
        watch = Watch.NONE;
        host = null;
        disk.letGo();
    }

    void tellAll() {
        watch.tellAll();
    }

    /** Makes the node announce its current state to the cluster. */
    void announce() {
        if (node != null) {
            node.announce();
        }
    }

    // ---- queries, called at a safepoint

    /** Returns the node's status, or its last status if it is down. */
    public NodeFacts facts() {
        RedisResident living = node;
        return living == null ? last : living.facts();
    }

    /** Returns the replication ID, or an empty string if the node is down. */
    public String historyId() {
        return node == null ? "" : node.historyId();
    }

    /** Returns a digest of the data, or an empty string if the node is down. */
    public String digest() {
        return node == null ? "" : node().inside().digest();
    }

    /** Returns true if the node owns {@code slot} in its own view. */
    public boolean owns(int slot) {
        return node != null && node.owns(slot);
    }

    /** Returns the owner of {@code slot} in this node's view. */
    public Optional<Address> ownerOf(int slot) {
        return node == null ? Optional.empty() : node.ownerOf(slot);
    }

    /** Returns true if {@code other} owns {@code slot} in this node's view. */
    public boolean takesForOwner(int slot, Member other) {
        return ownerOf(slot).filter(other.address()::equals).isPresent();
    }

    /** Returns true if a slot is importing or migrating. */
    public boolean hasOpenSlots() {
        return node != null && node.hasOpenSlots();
    }

    /** Returns true if the node reports every live replica of the cluster to its clients. */
    public boolean listsReplicas() {
        return node == null || node.listsReplicas();
    }

    /** Returns a digest that is equal for nodes that agree on all slot owners. */
    public long slotMapDigest() {
        return node == null ? 0 : node.slotMapDigest();
    }
}
