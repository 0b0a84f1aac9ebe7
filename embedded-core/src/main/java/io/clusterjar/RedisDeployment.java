package io.clusterjar;

import io.clusterjar.client.JavaReply;
import io.clusterjar.client.Words;
import io.clusterjar.launch.Launcher;
import io.clusterjar.launch.LinkAccess;
import io.clusterjar.launch.Member;
import io.clusterjar.launch.Place;
import io.clusterjar.net.Address;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Redis nodes in this JVM, their network and their clock: what a cluster and a standalone deployment have in common.
 *
 * <p>Any thread may use it that is not a node's own; calls of several threads come one after the other, each at a
 * moment at which all nodes stand still. After {@link #close()} the nodes' names, addresses and ports are told as
 * before, and what {@link #describe}, {@link #timeline} and the nodes tell of how things stand is how they stood last,
 * with every node down; whatever would ask or change a living node throws {@link IllegalStateException}. Closing again,
 * and closing faults and clients, is fine.
 *
 * @since 0.1.0
 */
public abstract sealed class RedisDeployment implements AutoCloseable
        permits EmbeddedCluster, EmbeddedRedis, EmbeddedSentinel {
    private final Launcher launcher;
    /** Also of those that have left: the object of a node that comes back is the same. */
    private final List<ServerNode> known = new CopyOnWriteArrayList<>();

    private volatile List<ServerNode> servers = List.of();
    private volatile List<ClusterNode> nodes = List.of();
    private final Views views = new Views(this);

    private final Network network;
    private final ClusterClock clock;
    private final Timeline timeline;
    private final NodeFaults nodeFaults;
    private final NodeLives lives;
    private final @Nullable Journal journal;
    private final @Nullable Tls tls;

    RedisDeployment(Launcher launcher, @Nullable Tls tls) {
        this.tls = tls;
        this.launcher = launcher;
        lookWhoIsThere();
        nodeFaults = new NodeFaults(launcher);
        lives = new NodeLives(this, launcher, nodeFaults);
        network = new Network(this, launcher.world().network());
        clock = new WorldClock(this, launcher.world().time());
        timeline = new Timeline(launcher.recorder());
        launcher.requests().whenKilled(member -> lives.killed(serverOf(member)));
        journal = launcher.requests().keepsJournal() ? new Journal(this, true) : null;
    }

    Launcher launcher() {
        return launcher;
    }

    // ---- nodes

    /** All servers in the order in which they were started: the Redis nodes first, then what stands in front of them. */
    public List<ServerNode> servers() {
        return servers;
    }

    /** All Redis nodes in the order in which they were started: the first masters first. */
    public List<ClusterNode> nodes() {
        return nodes;
    }

    /** Somebody may have come or left. At a safepoint. */
    void lookWhoIsThere() {
        servers = Stream.concat(launcher.members().stream(), launcher.proxies().present().stream())
                .map(this::serverOf)
                .toList();
        nodes = servers.stream()
                .filter(ClusterNode.class::isInstance)
                .map(ClusterNode.class::cast)
                .toList();
    }

    ServerNode serverOf(Member member) {
        for (ServerNode server : known) {
            if (server.member() == member) {
                return server;
            }
        }
        ServerNode server = ServerNode.at(this, member);
        known.add(server);
        return server;
    }

    /** The node that has that name, or had it before it left: no name is given twice. */
    ClusterNode nodeOnceNamed(String name) {
        return known.stream()
                .filter(ClusterNode.class::isInstance)
                .map(ClusterNode.class::cast)
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /**
     * The node of that name ({@code node-1}), node id, or address ({@code 127.0.0.1:7000}).
     *
     * @throws IllegalArgumentException when there is none; the message names those that exist
     */
    public ClusterNode node(String nameIdOrAddress) {
        Objects.requireNonNull(nameIdOrAddress, "nameIdOrAddress");
        for (ClusterNode node : nodes) {
            if (node.name().equals(nameIdOrAddress) || node.address().equals(nameIdOrAddress)) {
                return node;
            }
        }
        for (ClusterNode node : nodes) {
            if (node.id().equals(nameIdOrAddress)) {
                return node;
            }
        }
        throw new IllegalArgumentException("node=" + nameIdOrAddress + " is none of "
                + nodes.stream().map(ClusterNode::toString).toList());
    }

    /**
     * Starts a proxy before the nodes, in the same network and by the same clock: clients connect to it instead. It ends
     * when it is closed, or with the deployment. Its name is {@code twemproxy-1}, {@code predixy-1} and so on.
     *
     * <pre>{@code
     * ProxyNode proxy = redis.proxy(Twemproxy.defaults());
     * redis.network().partition(proxy, redis.node(1));
     * }</pre>
     *
     * @throws StartFailedException when a port that was asked for is taken
     * @throws IllegalArgumentException when it does not fit the deployment
     */
    public ProxyNode proxy(ProxySpec spec) {
        Objects.requireNonNull(spec, "spec");
        checkOpen();
        ProxyNode[] opened = new ProxyNode[1];
        Behind.atSafepoint(launcher, () -> opened[0] = open(spec));
        return opened[0];
    }

    private ProxyNode open(ProxySpec spec) {
        long before = known.stream()
                .filter(server -> server.name().startsWith(spec.title()))
                .count();
        Place place = spec.place(this, spec.title() + "-" + (before + 1));
        try {
            Member member = launcher.proxies().open(place);
            lookWhoIsThere();
            return (ProxyNode) serverOf(member);
        } catch (UncheckedIOException e) {
            throw new StartFailedException(place.name() + " cannot start: " + e.getMessage(), e);
        }
    }

    /** Who stands for the servers of a proxy: the masters as they were started; in a cluster, as they are now. */
    List<ClusterNode> mastersForProxies() {
        return this instanceof EmbeddedCluster
                ? masters()
                : nodes.stream().filter(node -> node.member().beginsAsMaster()).toList();
    }

    /** The node at {@code index}, from 0. */
    public ClusterNode node(int index) {
        List<ClusterNode> all = nodes;
        if (index < 0 || index >= all.size()) {
            throw new IllegalArgumentException("index=" + index + " is not within 0 to " + (all.size() - 1));
        }
        return all.get(index);
    }

    /** The running nodes that hold themselves for masters. */
    public List<ClusterNode> masters() {
        return query(() -> nodes.stream()
                .filter(ClusterNode::isRunning)
                .filter(ClusterNode::isMaster)
                .toList());
    }

    /** The running nodes that hold themselves for replicas. */
    public List<ClusterNode> replicas() {
        return query(() -> nodes.stream()
                .filter(ClusterNode::isRunning)
                .filter(node -> !node.isMaster())
                .toList());
    }

    /** The running replicas of {@code master}, as they themselves see it. */
    public List<ClusterNode> replicasOf(ClusterNode master) {
        ClusterNode.requireIn(this, "master", master);
        return query(() -> nodes.stream()
                .filter(ClusterNode::isRunning)
                .filter(node -> node.master().filter(found -> found == master).isPresent())
                .toList());
    }

    /** The addresses of all nodes as {@code host:port}, which is what most clients want for a start. */
    public List<String> addresses() {
        return nodes.stream().map(ClusterNode::address).toList();
    }

    /** The password that clients need, as the nodes were told it at the start; empty when they need none. */
    public String password() {
        return launcher.password();
    }

    /**
     * Whether clients have to come by TLS, as {@link DeploymentBuilder#tls()} wants it. Not in virtual time, where they
     * speak to the same ports without.
     */
    public boolean usesTls() {
        return launcher.world().followsRealTime()
                && launcher.members().get(0).firstParameter("port").equals("0");
    }

    /**
     * What clients need to connect by TLS.
     *
     * @throws IllegalStateException if the deployment was built with neither {@link DeploymentBuilder#tls()} nor
     *     {@code tls-cert-file}, or runs in virtual time
     */
    public Tls tls() {
        Tls found = tls;
        if (found == null) {
            throw new ClusterjarException(
                    launcher.name() + " has no certificates: call tls() on the builder, and start it in real time");
        }
        return found;
    }

    // ---- how it stands

    /**
     * The running node that holds itself for the master of the slot that {@code key} is in, the one with the greatest
     * epoch when several do; nothing when none does. In a standalone deployment its running master, whatever the key;
     * where there are sentinels, {@code key} is the name of a master that they watch.
     *
     * @throws ClusterjarException if the deployment has several standalone masters
     */
    public Optional<ClusterNode> findMasterOf(String key) {
        Objects.requireNonNull(key, "key");
        requireKeyIdentifiesMaster(key);
        ClusterNode found = query(() -> masterOrNull(key));
        return Optional.ofNullable(found);
    }

    /** Whether nodes run, and all that do say {@code cluster_state:ok} now; {@link Await#clusterOk} waits for it. */
    public boolean isClusterOk() {
        return query(this::clusterOk);
    }

    /** Whether all is whole now, as {@link Await#converged} says it. */
    public boolean isConverged() {
        return query(this::converged);
    }

    /**
     * Returns whether at least one Redis node is running and every running replica of a running master has caught up
     * with it. {@link Await#replicated} waits for this condition.
     */
    public boolean isReplicated() {
        return query(this::runningAndReplicated);
    }

    /**
     * Asks several things of one moment: all nodes stand still until {@code question} returns.
     *
     * <pre>{@code
     * boolean two = cluster.atOneMoment(() -> a.isMaster() && b.isMaster());
     * }</pre>
     *
     * @param question asks nodes and deployment by their methods. It must not wait: a client that it asked would never
     *     get an answer
     */
    public <T extends @Nullable Object> T atOneMoment(Supplier<T> question) {
        Objects.requireNonNull(question, "question");
        return query(question);
    }

    Optional<ClusterNode> nodeAt(Address address) {
        return nodes.stream().filter(node -> node.member().isAt(address)).findFirst();
    }

    abstract @Nullable ClusterNode masterOrNull(String key);

    abstract @Nullable ClusterNode masterOfSlotOrNull(int slot);

    /** Throws if {@link #masterOrNull} would have to guess between independent masters. */
    void requireKeyIdentifiesMaster(String key) {}

    /** Throws if {@link #masterOfSlotOrNull} would have to guess between independent masters. */
    void requireSlotIdentifiesMaster(int slot) {}

    boolean clusterOk() {
        List<ClusterNode> running =
                nodes.stream().filter(ClusterNode::isRunning).toList();
        return !running.isEmpty() && running.stream().allMatch(ClusterNode::isClusterOk);
    }

    boolean runningAndReplicated() {
        return nodes.stream().anyMatch(ClusterNode::isRunning) && replicated();
    }

    abstract boolean converged();

    /** Whether every running replica of a running master has all that its master has. */
    boolean replicated() {
        for (ClusterNode node : nodes) {
            if (node.isRunning() && node.member().isLoading()) {
                return false;
            }
            if (!node.isRunning() || node.isMaster()) {
                continue;
            }
            Optional<ClusterNode> master = node.master();
            if (master.isPresent() && master.get().isRunning()) {
                boolean caughtUp = node.isLinkedTo(master.get())
                        && node.replicationOffset() == master.get().replicationOffset();
                if (!caughtUp) {
                    return false;
                }
            }
        }
        return true;
    }

    // ---- what tests use

    /** The network. */
    public Network network() {
        return network;
    }

    /** The clock. */
    public ClusterClock clock() {
        return clock;
    }

    /** Waits for what a test needs to be true. */
    public Await await() {
        return new Await(this, Await.DEFAULT_DEADLINE, false);
    }

    /**
     * Plans what happens when certain requests of clients come: an error, a delay, an end of the connection or of the
     * node at an exact moment. What is planned is a fault of the network, and healed with it.
     *
     * <pre>{@code
     * cluster.when(command("SET").key("cart:42")).dropConnection(BEFORE_REPLY);
     * }</pre>
     */
    public When when(RequestPattern requests) {
        Objects.requireNonNull(requests, "requests");
        checkOpen();
        requireOurs("when(..)");
        requests.requireIn(this);
        return new When(this, requests);
    }

    /**
     * What clients ask the nodes: from now on until it is closed, or, in a deployment that was started with
     * {@link DeploymentBuilder#journal}, since the start or the last {@link #reset}.
     */
    public Journal journal() {
        checkOpen();
        requireOurs("journal()");
        return journal != null ? journal : new Journal(this, false);
    }

    /**
     * A place of its own in the network for a client: addresses of its own for every node, so that faults can concern
     * this client and no other. The same name gives the same view. Views end with the deployment.
     *
     * @param name letters, digits, {@code -} and {@code _}; not a node's, and neither {@code clients} nor {@code in-jvm},
     *     by which all go that have no view
     */
    public ClientView clientView(String name) {
        Objects.requireNonNull(name, "name");
        checkOpen();
        requireOurs("clientView(..)");
        return views.named(name);
    }

    /**
     * Makes everything whole again, at one moment: faults of the network, of disks and of clocks are healed, paused
     * nodes go on, nodes that are down are started again with what is on their disks, whatever ended them.
     * {@link #faults} is empty afterwards, unless a node sleeps ({@code DEBUG SLEEP}): it sleeps on. Data and roles stay
     * as they have become; {@link #reset} gives them back as well.
     *
     * @throws RuntimeException when a node cannot start, as with a damaged file; all else is healed
     */
    public void healAll() {
        checkOpen();
        List<ServerNode> down = new ArrayList<>();
        List<RuntimeException> failures = new ArrayList<>();
        Behind.atSafepoint(launcher, () -> {
            healThings();
            servers.stream().filter(node -> node.state() == NodeState.DOWN).forEach(down::add);
            down.forEach(node -> attempt(() -> lives.begin(node, false), failures));
        });
        down.forEach(node -> attempt(() -> lives.loadOn(node), failures));
        if (!failures.isEmpty()) {
            RuntimeException first = failures.remove(0);
            failures.forEach(first::addSuppressed);
            throw first;
        }
        healOthers();
    }

    private static void attempt(Runnable step, List<RuntimeException> failures) {
        try {
            step.run();
        } catch (RuntimeException e) {
            failures.add(e);
        }
    }

    /** What is neither the network's nor a node's: it is made whole while the nodes go on. */
    void healOthers() {}

    /** All begins anew: nothing is left of it. At a safepoint. */
    void forgetOthers() {}

    /** What is on its way, for {@link #faults}. At a safepoint. */
    List<String> otherFaults() {
        return List.of();
    }

    /** Heals all but what ended nodes. At a safepoint. */
    private void healThings() {
        network.heal();
        nodeFaults.healThings();
        servers.forEach(lives::resume);
    }

    /**
     * What is broken now: faults of the network, then all others, then nodes that do not run though no fault in force
     * says so.
     */
    public List<String> faults() {
        List<String> all = new ArrayList<>();
        launcher.ifOpen(() -> {
            all.addAll(network.faults());
            for (NodeFault fault : nodeFaults.all()) {
                if (!fault.isOf(NodeFault.Kind.TCP_RETRIES, null)) {
                    all.add(fault.description());
                }
            }
            for (ServerNode node : servers) {
                if (!node.isRunning()
                        && nodeFaults.find(NodeFault.Kind.PAUSE, node) == null
                        && nodeFaults.find(NodeFault.Kind.CRASH, node) == null) {
                    all.add(node.name() + " is " + node.condition());
                }
            }
            all.addAll(otherFaults());
        });
        return all;
    }

    /**
     * What happened lately in the nodes: role changes, suspicions, elections, starts and ends; oldest first, a line
     * each.
     */
    public List<String> recentEvents() {
        return launcher.recorder().lines();
    }

    /** What happened since the start, or since {@link #reset}: as data, as a page, as text. Also after the end. */
    public Timeline timeline() {
        return timeline;
    }

    /** How everything stands, over several lines: roles, epochs, offsets, faults in force, the last events. */
    public String describe() {
        return Description.of(this);
    }

    // ---- life and death of nodes

    NodeFaults nodeFaults() {
        return nodeFaults;
    }

    NodeLives lives() {
        return lives;
    }

    // ---- back to the beginning

    /**
     * Brings everything back to how it was after the start, in milliseconds: faults are healed, nodes that were paused,
     * crashed or asleep run, every node has the role and the slots that it was given first, all keys are gone, parameters have
     * their first values. Clocks run at the speed of real time, unfrozen, and without skew or drift, and all nodes show the
     * cluster's time again; the time that has passed stays passed. Client views stand alone again. Earlier events are forgotten.
     *
     * <p>Nodes that were added meanwhile are gone, and those that were removed are back.
     *
     * <p>Connections of clients stay as they are where their node has lived through it. Where sentinels had promoted a
     * replica, its clients have to come again and hear of the first master, as after each fail-over. Proxies stay until
     * they are closed, and connect to their servers anew: who still waits for a reply from one hears an error. One
     * that was opened after a fail-over should be closed before: see {@link ProxyNode}. Who is subscribed to a shard
     * channel that another node serves now hears {@code sunsubscribe}.
     *
     * <p>Servers that are not the deployment's keep their roles and slots, and what becomes of their keys is said by
     * {@link ExternalData}.
     *
     * @throws EngineLimitException when they have keys, and nobody has said that tests may remove them
     */
    public void reset() {
        checkOpen();
        if (!isReal() && !faults().isEmpty()) {
            letThrough();
        }
        Behind.atSafepoint(launcher, () -> {
            healThings();
            forgetOthers();
            views.placeAlone();
            launcher.reset();
            lookWhoIsThere();
            known.forEach(lives::begun); // what ended those who have left is no fault any more
        });
        awaitReady();
        Behind.run(() -> launcher.forgetEvents("begun anew"));
        if (journal != null) {
            journal.clear();
        }
    }

    /** What clients have sent behind a fault, and may have given up since, is done in the life that ends, not in the next. */
    private void letThrough() {
        Behind.atSafepoint(launcher, this::healThings);
        Behind.run(() -> launcher.world().time().settle());
    }

    /** Whether clients find all that was asked for. */
    abstract boolean isReady();

    /** Whether all is as well as it can be where something was missing from the beginning. */
    boolean isSettled() {
        return replicated();
    }

    /** Waits until clients find all that was asked for. */
    void awaitReady() {
        query(() -> {
            LinkAccess.verify(launcher.members());
            return null;
        });
        if (!launcher.isWhole()) {
            await().standing("settled", this::isSettled);
            return;
        }
        await().standing("ready", this::isReady);
        announce();
    }

    /** Lets all nodes name every replica to clients that is in sync: some packets left before they were. */
    void announce() {
        BooleanSupplier listed =
                () -> nodes.stream().filter(ClusterNode::isRunning).allMatch(node -> node.member()
                        .listsReplicas());
        if (!query(listed::getAsBoolean)) {
            Behind.run(launcher::announce);
            if (network.faults().isEmpty()) { // who is cut off hears it later
                await().standing("every node lists every replica", listed);
            }
        }
    }

    // ---- for the classes beside

    void checkOpen() {
        if (launcher.isClosed()) {
            throw new DeploymentClosedException(launcher.name() + " is closed");
        }
    }

    /** What its nodes are made of. */
    public NodeEngine engine() {
        return switch (launcher.members().get(0).kind()) {
            case PROCESS -> NodeEngine.PROCESS;
            case EXTERNAL -> NodeEngine.EXTERNAL;
            default -> NodeEngine.EMBEDDED;
        };
    }

    /** Whether its nodes are real servers, whose time is the machine's. */
    boolean isReal() {
        return engine() != NodeEngine.EMBEDDED;
    }

    /** Refuses what only nodes within this JVM can do. */
    void requireOurs(String what) {
        if (isReal()) {
            throw EngineLimitException.embeddedOnly(what, engine());
        }
    }

    /** Refuses what can be done only to nodes that the deployment has started. */
    void requireOwn(String what) {
        if (engine() == NodeEngine.EXTERNAL) {
            throw EngineLimitException.ownOnly(what);
        }
    }

    String endpointName(Endpoint endpoint) {
        if (endpoint.deployment() != this) {
            throw new IllegalArgumentException("endpoint=" + endpoint.name() + " belongs to another deployment");
        }
        return endpoint instanceof ClientView view ? view.endpoint() : endpoint.name();
    }

    /**
     * Asks something of living nodes while all nodes stand still.
     *
     * @throws IllegalStateException when this is closed
     */
    <T extends @Nullable Object> T query(Supplier<T> question) {
        checkOpen();
        return Behind.ask(() -> launcher.query(question));
    }

    /** Asks how something stands while all nodes stand still; of a deployment that is closed, how it stood last. */
    <T extends @Nullable Object> T look(Supplier<T> question) {
        return launcher.query(question);
    }

    Views views() {
        return views;
    }

    /** The journal that it was started with, if it was. */
    @Nullable
    Journal standingJournal() {
        return journal;
    }

    @Nullable
    Object execute(ServerNode node, String... words) {
        Words.check("words", words);
        checkOpen();
        return JavaReply.decode(
                Behind.ask(() -> launcher.lives().execute(node.member(), words)), RedisErrorException::new);
    }

    /**
     * Ends all nodes and frees all ports and threads; files in memory are gone with it. It always comes to its end,
     * whatever other threads do meanwhile: those who wait for the nodes get an {@link IllegalStateException}. When it
     * returns, also to those who close at the same time, all is gone. Closing twice is fine.
     *
     * @throws IllegalStateException from within a condition or callback, for which the nodes stand still
     */
    @Override
    public void close() {
        try {
            Behind.run(launcher::close);
        } finally {
            if (tls != null) {
                tls.delete();
            }
        }
    }
}
