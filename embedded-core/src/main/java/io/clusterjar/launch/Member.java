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
 * A place in a deployment: a name, an address and a disk that stay, and the node that lives there, as long as it lives.
 * Changed at safepoints only.
 */
public final class Member {
    /** Whether {@code place} leads to who lives here: a node may have one port for TLS and one for others. */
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

    /** What became of the node's process. */
    public enum State {
        /** It runs. */
        RUNNING,
        /** It stands still. */
        PAUSED,
        /** There is none. */
        DOWN
    }

    /** The index of who came when the others were there. */
    static final int NOT_PLANNED = -1;

    private final int index;
    private final Place place;
    private final FaultyDisk disk;
    /** Where whoever lives here begins: the port that was chosen once stays. */
    private Address home;

    private volatile Address address;
    private volatile State state = State.DOWN;
    /** How many have come to live here. */
    private int lives;
    /** Whether who lives here takes part already. */
    private boolean started;

    private @Nullable NodeHost host;
    private @Nullable Resident resident;
    /** The same, where it is a Redis node. */
    private @Nullable RedisResident node;

    private Watch watch = Watch.NONE;
    private NodeFacts last = NodeFacts.NONE;
    private @Nullable Throwable failure;
    /** Clients within the JVM, some of which may have left. */
    private final List<LocalStream> guests = new ArrayList<>();

    private final PlaceClock clock = new PlaceClock();
    private volatile @Nullable Address followed;
    /** What is done with each new life before it starts. */
    private Consumer<Resident> beginning = living -> {};

    private @Nullable Part notedPart;

    Member(int index, Place place, Disk disk) {
        this.index = index;
        this.place = place;
        this.disk = new FaultyDisk(disk);
        this.home = place.address();
        this.address = home;
    }

    /** Its place, from 0. */
    public int index() {
        return index;
    }

    /** Its name, which faults know it by. */
    public String name() {
        return place.name();
    }

    /** What lives here. */
    public Place.Kind kind() {
        return place.kind();
    }

    /** Where its clients connect. */
    public Address address() {
        return address;
    }

    /** What became of the node's process. */
    public State state() {
        return state;
    }

    /** Whether the node runs but sleeps: in {@code DEBUG SLEEP}, or until its disk has done what takes long. */
    public boolean isAsleep() {
        if (state != State.RUNNING) {
            return false;
        }
        NodeHost living = host;
        return living != null && living.isAsleep();
    }

    /** What the files of the deployment say of its part; null for nothing. Used by who has the node in hand. */
    @Nullable
    Part notedPart() {
        return notedPart;
    }

    void notedPart(Part part) {
        notedPart = part;
    }

    /** Deletes all its files. */
    void wipe() {
        disk.list().forEach(disk::delete);
    }

    FaultyDisk disk() {
        return disk;
    }

    Address home() {
        return home;
    }

    /** Who lives here has moved its doors, if it has; whether that is so. */
    boolean moved() {
        Address now = resident == null ? address : resident.address();
        boolean moved = !now.equals(address);
        address = now;
        return moved;
    }

    Place place() {
        return place;
    }

    /** Who lives here. */
    public Resident resident() {
        return living(resident);
    }

    /** Returns the name under which clients call a command, or the original name if the command is disabled. */
    public byte[] clientNameOf(String command) {
        String name = Renaming.nameOf(command, place.config().renamed());
        return Bytes.latin1(name.isEmpty() ? command : name);
    }

    /** The value that a parameter has after each start, as people write it. */
    public String firstParameter(String parameter) {
        return place.config().asWritten(parameter);
    }

    /**
     * Lets every life of the node from now on begin as a replica of {@code master}, as {@code replicaof} in a
     * redis.conf does; null for a master.
     */
    public void follow(@Nullable Address master) {
        followed = master;
        followAgain();
    }

    /** Whether each life of the node begins as a master. */
    public boolean beginsAsMaster() {
        return followed == null;
    }

    /** It follows {@code master} in its next lives as well, for it has written that down. */
    void remember(@Nullable Address master) {
        followed = master;
    }

    /** Says what is done with each life from the next one on, before it starts. */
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
     * The Redis node that lives here.
     *
     * @throws IllegalStateException when it is an external process. This needs engine EMBEDDED
     */
    public RedisNode node() {
        if (living(node) instanceof RedisNode ours) {
            return ours;
        }
        throw new IllegalStateException(name() + " is an external process. This needs engine EMBEDDED");
    }

    /** The sentinel that lives here. */
    public SentinelServer sentinel() {
        return resident() instanceof SentinelServer sentinel ? sentinel : noSentinel();
    }

    private SentinelServer noSentinel() {
        throw new IllegalStateException(name() + " is not a sentinel");
    }

    /** Runs a command for a guest; the reply as RESP2 bytes. */
    byte[] execute(Args words) {
        return kind() == Place.Kind.SENTINEL
                ? sentinel().execute(words)
                : living(node).execute(words);
    }

    /** See {@link RedisResident#administer}. */
    byte[] administer(Args words) {
        return living(node).administer(words);
    }

    /** As {@link io.clusterjar.node.Resident#survives}. */
    boolean survives(OutOfMemoryError error) {
        return resident == null || resident.survives(error);
    }

    /** Ends the turn of who lives here; who cannot do that ends himself, as on his own loop. */
    void endTurn() {
        NodeHost living = host();
        try {
            resident().endTurn();
        } catch (RuntimeException | Error e) {
            living.fail(e);
            throw e;
        }
    }

    /** As {@link io.clusterjar.node.RedisResident#inTurn}. */
    void inTurn(Runnable visit) {
        if (kind() == Place.Kind.SENTINEL) {
            visit.run();
        } else {
            living(node).inTurn(visit);
        }
    }

    /** As {@link io.clusterjar.node.RedisResident#promise}. */
    @Nullable
    BooleanSupplier promise(boolean now) {
        return kind() == Place.Kind.SENTINEL ? null : living(node).promise(now);
    }

    /** The commands that whoever lives here knows, told by {@link RedisResident#commands} of nodes. */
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

    /** Lets who lives here take part, once it has loaded what it had. */
    void start() {
        resident().start();
        started = true;
    }

    /** Returns whether the server is up but still loads the data that it starts with. */
    public boolean isLoading() {
        return !isDown() && !started;
    }

    /** Whether who lives here takes part already. */
    boolean hasStarted() {
        return started;
    }

    /** Lets a client in that is within the JVM. Its stream ends with the node. */
    LocalStream connectLocally(boolean administrative) {
        guests.removeIf(guest -> !guest.isOpen());
        LocalStream guest =
                administrative ? node().connectAsAdministrator() : resident().connectLocally();
        guests.add(guest);
        return guest;
    }

    /** Says what tests want of the requests to whoever lives here. */
    void watch(Watchlist wanted) {
        if (node instanceof RedisNode ours) {
            ours.watch(wanted);
        }
    }

    /** What carries the node. */
    public NodeHost host() {
        return living(host);
    }

    /** The clock that it has in all its lives. */
    public PlaceClock clock() {
        return clock;
    }

    /** The number of the life that goes on, or that has ended last; from 1. */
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

    /** Who lives here does all that he wants to have done when he ends. */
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
            last = NodeFacts.NONE; // it ends all the same
        } finally {
            gone();
        }
    }

    /**
     * The node failed of itself. First of all it is down, for who waits for it; what it had come to is told if it still
     * can be.
     */
    void failed(Throwable cause) {
        failure = cause;
        RedisResident dead = node;
        gone();
        if (dead instanceof RedisNode) {
            try {
                last = dead.facts();
            } catch (RuntimeException | Error e) {
                if (e != cause) { // the JVM has one error for all when it has no memory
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

    /** Records how the node stands. */
    void tellAll() {
        watch.tellAll();
    }

    /** Lets the node tell its cluster how far it is. */
    void announce() {
        if (node != null) {
            node.announce();
        }
    }

    // ---- questions, at a safepoint

    /** How the node sees things; what it saw last when it is down. */
    public NodeFacts facts() {
        RedisResident living = node;
        return living == null ? last : living.facts();
    }

    /** The id of the history of the node's data; empty when it is down. */
    public String historyId() {
        return node == null ? "" : node.historyId();
    }

    /** Equal for nodes that hold the same data; empty when it is down. */
    public String digest() {
        return node == null ? "" : node().inside().digest();
    }

    /** Whether the node holds itself for the owner of {@code slot}. */
    public boolean owns(int slot) {
        return node != null && node.owns(slot);
    }

    /** Whom the node holds for the owner of {@code slot}. */
    public Optional<Address> ownerOf(int slot) {
        return node == null ? Optional.empty() : node.ownerOf(slot);
    }

    /** Whether the node holds {@code other} for the owner of {@code slot}. */
    public boolean takesForOwner(int slot, Member other) {
        return ownerOf(slot).filter(other.address()::equals).isPresent();
    }

    /** Whether the node imports or exports a slot. */
    public boolean hasOpenSlots() {
        return node != null && node.hasOpenSlots();
    }

    /** Whether the node names every living replica of its cluster to its clients. */
    public boolean listsReplicas() {
        return node == null || node.listsReplicas();
    }

    /** Equal for nodes that agree about the owner of every slot. */
    public long slotMapDigest() {
        return node == null ? 0 : node.slotMapDigest();
    }
}
