package io.clusterjar.internal.simulation.client;

import io.clusterjar.engine.client.RequestArgs;
import io.clusterjar.engine.client.RespLink;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.CloseCause;
import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.engine.protocol.RespProtocolException;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.internal.client.SlotMap;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.launch.ManagedNode;
import io.clusterjar.internal.launch.NodeDefinition;
import io.clusterjar.internal.launch.RequestClassifier;
import io.clusterjar.runtime.simthread.VirtualClient;
import io.clusterjar.simulation.client.NotReachedException;
import io.clusterjar.simulation.client.UnknownOutcomeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The connections and command routing of one simulated client. Confined to the simulation's running thread. */
public final class ClientSession {
    private static final long MAX_CONNECT_MS = 1_000;

    /** The constructors of the API exceptions, which are not public. */
    final Function<String, NotReachedException> notReached;

    final Function<String, UnknownOutcomeException> unknownOutcome;

    private final Deployment deployment;
    private final VirtualClient process;
    private final ClientTopology topology;
    private final Map<Address, RespLink> links = new LinkedHashMap<>();
    /** The nodes that have received a write over the current connection. */
    private final Set<Address> written = new LinkedHashSet<>();
    /** Key positions and flags of commands; null until a running node provides its command table. */
    private @Nullable RequestClassifier classifier;

    private Duration timeout;

    public ClientSession(
            Deployment deployment,
            VirtualClient process,
            Duration timeout,
            Function<String, NotReachedException> notReached,
            Function<String, UnknownOutcomeException> unknownOutcome) {
        this.deployment = deployment;
        this.process = process;
        this.timeout = timeout;
        this.notReached = notReached;
        this.unknownOutcome = unknownOutcome;
        this.topology = new ClientTopology(deployment);
    }

    public String name() {
        return process.name();
    }

    public Duration timeout() {
        return timeout;
    }

    public void setTimeout(Duration limit) {
        timeout = limit;
    }

    /** Creates a command that starts at {@code first}, or else at the owner of its key. */
    public PendingCommand prepare(@Nullable Address first, String... args) {
        byte[][] bytes = RequestArgs.utf8(args);
        PendingCommand command = new PendingCommand(this, topology.route(slotOf(bytes), first), bytes);
        command.addListener((_, failure) -> {
            if (failure == null && mayWrite(bytes)) {
                written.add(command.target());
            }
        });
        return command;
    }

    /** Sends {@code WAIT} to the owner of a key. */
    public CompletableFuture<@Nullable Object> sendWait(String key, int replicas, Duration limit) {
        Address master = topology.presumedOwner(Slots.slotOf(Bytes.utf8(key)));
        if (!written.contains(master)) {
            throw unknownOutcome.apply(name() + ": WAIT covers only writes on the current connection, and "
                    + "there are none to " + topology.nameOf(master) + "; write again first");
        }
        PendingCommand wait = new PendingCommand(
                this,
                topology.route(SlotMap.NO_SLOT, master),
                Bytes.utf8("WAIT"),
                Bytes.utf8(Integer.toString(replicas)),
                Bytes.utf8(Long.toString(limit.toMillis())));
        return wait.start(timeout.plus(limit));
    }

    public void disconnect() {
        new ArrayList<>(links.values()).forEach(link -> link.abort(CloseCause.RESET));
    }

    /** Returns true if the request can modify data. */
    private boolean mayWrite(byte[]... args) {
        RequestClassifier table = classify(args);
        return table != null && table.mayWrite();
    }

    /** Returns the slot of the request's first key, or -1 if it has no key. */
    private int slotOf(byte[]... args) {
        RequestClassifier table = args.length == 0 ? null : classify(args);
        return table == null ? -1 : table.slotOf(args);
    }

    /** Looks up a request in the nodes' command table. Returns null if no node has been available yet. */
    private @Nullable RequestClassifier classify(byte[]... args) {
        if (classifier == null) {
            classifier = deployment.launcher().nodes().stream()
                    .filter(node ->
                            node.kind() != NodeDefinition.Kind.SENTINEL && node.state() != ManagedNode.State.DOWN)
                    .findFirst()
                    .map(node -> new RequestClassifier(node.commandServer().commands()))
                    .orElse(null);
        }
        if (classifier != null) {
            classifier.classify(args);
        }
        return classifier;
    }

    Timers.Timer after(long delayMs, Runnable task) {
        return process.timers().after(delayMs, task);
    }

    ClientTopology topology() {
        return topology;
    }

    /** Removes a connection when it closes. */
    private final class LinkOwner implements RespLink.Owner {
        private final Address address;

        LinkOwner(Address address) {
            this.address = address;
        }

        @Override
        public void onEnd(CloseCause cause) {
            links.remove(address);
            written.remove(address);
        }

        @Override
        public void onProtocolError(RespProtocolException error) {
            throw error; // a protocol error fails the run
        }
    }

    RespLink linkTo(Address address) {
        RespLink link = links.get(address);
        if (link == null) {
            long connectMs = Math.clamp(timeout.toMillis() / 2, 1, MAX_CONNECT_MS);
            link = new RespLink(handler -> process.connect(address, handler), new LinkOwner(address))
                    .connectWithin(process.timers(), connectMs);
            links.put(address, link);
            String password = deployment.launcher().password();
            if (!password.isEmpty()) {
                link.submit(new AuthRequest(deployment.imported().username(), password));
            }
        }
        return link;
    }
}
