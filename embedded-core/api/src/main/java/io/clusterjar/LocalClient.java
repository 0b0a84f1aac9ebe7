package io.clusterjar;

import io.clusterjar.engine.client.EvalArgs;
import io.clusterjar.engine.client.JavaReplyDecoder;
import io.clusterjar.engine.client.RequestArgs;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.internal.InternalCalls;
import io.clusterjar.internal.client.Redirect;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.internal.client.Route;
import io.clusterjar.internal.client.RoutingClient;
import io.clusterjar.internal.client.Transport;
import io.clusterjar.internal.launch.InProcessConnections;
import io.clusterjar.internal.launch.InProcessConnections.Login;
import io.clusterjar.internal.launch.RequestClassifier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An in-process client for inspecting data in tests and for applications that embed Redis. It uses no socket or thread,
 * and a command takes a few hundred nanoseconds. It follows cluster redirects. Network faults do not affect it.
 *
 * <p>If the connection is lost, for example in a restart, the next command reconnects. A single-node client then
 * restores its user, database, protocol version and name. An open transaction is lost, and the next command reports
 * that.
 *
 * <p>This class is not thread-safe. Use one client per thread.
 *
 * @since 0.1.0
 */
public final class LocalClient implements AutoCloseable {
    /** The maximum time that a command waits for its reply, in real time. */
    public static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final Route.Policy POLICY = new Route.Policy(16, 0, false);

    private final RedisDeployment deployment;
    private final @Nullable ServerNode fixedNode;
    private final InProcessConnections links;
    private final RoutingClient<ClusterNode> router = new RoutingClient<>(POLICY, new InProcess());
    private @Nullable RequestClassifier classifier;

    /** Creates a client of one node, or of the whole cluster if {@code fixedNode} is null. */
    LocalClient(RedisDeployment deployment, @Nullable ServerNode fixedNode, @Nullable Login login) {
        deployment.internal().checkOpen();
        this.deployment = deployment;
        this.fixedNode = fixedNode;
        this.links = new InProcessConnections(deployment.internal().launcher(), login);
    }

    /**
     * Executes a command. A cluster client routes it by its first key, or to any master if it has no key. A single-node
     * client uses one connection and therefore supports transactions.
     *
     * @param words the command and its arguments
     * @return a {@code String}, {@code Long}, {@code Double}, {@code Boolean}, {@code List}, {@code Map}, {@code Set}
     *     or null
     * @throws RedisErrorException if the reply is an error other than a redirect
     * @throws IllegalArgumentException if the command streams messages, such as {@code SUBSCRIBE}, or if a cluster
     *     client is given a command that depends on one connection, such as {@code MULTI} or {@code WAIT}
     * @throws IllegalStateException if the node is not running or does not reply within {@link #TIMEOUT}, or if this
     *     client is closed
     */
    public @Nullable Object execute(String... words) {
        return JavaReplyDecoder.of(run(RequestArgs.utf8(words)), RedisErrorException::new);
    }

    /**
     * Executes a binary command like {@link #execute(String...)}. Strings in the reply are returned as {@code byte[]}.
     */
    public @Nullable Object executeBytes(byte[]... words) {
        RequestArgs.check("words", words);
        return JavaReplyDecoder.ofBinary(run(words), RedisErrorException::new);
    }

    /** Executes {@code GET} and returns the value, or null if the key does not exist. */
    public @Nullable String get(String key) {
        Objects.requireNonNull(key, "key");
        return (String) execute("GET", key);
    }

    /** Executes {@code SET}. */
    public void set(String key, String value) {
        Objects.requireNonNull(key, "key");
        Objects.requireNonNull(value, "value");
        execute("SET", key, value);
    }

    /** Executes {@code INCR} and returns the new value. */
    public long incr(String key) {
        Objects.requireNonNull(key, "key");
        return toLong(execute("INCR", key));
    }

    /** Executes {@code DEL} and returns true if the key existed. */
    public boolean del(String key) {
        Objects.requireNonNull(key, "key");
        return toLong(execute("DEL", key)) == 1;
    }

    /**
     * Executes {@code EXISTS} and returns true if the key exists.
     */
    public boolean exists(String key) {
        Objects.requireNonNull(key, "key");
        return toLong(execute("EXISTS", key)) == 1;
    }

    /**
     * Executes {@code EVAL} on the node that serves the first key.
     *
     * @return the reply, converted as by {@link #execute}
     */
    public @Nullable Object eval(String script, List<String> keys, String... arguments) {
        return execute(EvalArgs.of(script, keys, arguments));
    }

    private static long toLong(@Nullable Object reply) {
        if (reply instanceof Long value) {
            return value;
        }
        throw new ClusterjarException("reply=" + reply + " is not an integer");
    }

    private RespValue run(byte[][] args) {
        RequestClassifier commands = classifier();
        RequestClassifier.Effect effect = commands.classify(args);
        if (effect == RequestClassifier.Effect.STREAMS) {
            throw new IllegalArgumentException("words[0]=" + Bytes.text(args[0])
                    + ": LocalClient does not support commands that stream messages; connect a network "
                    + "client to addresses()");
        }
        if (fixedNode != null) {
            RespValue reply = send(fixedNode, args);
            links.onReply(effect, args, reply);
            return reply;
        }
        if (effect != RequestClassifier.Effect.NONE && effect != RequestClassifier.Effect.SETS_METADATA) {
            throw new IllegalArgumentException("words[0]=" + Bytes.text(args[0])
                    + " needs a single connection, but a cluster client has one per node; "
                    + "use masterOf(key).client()");
        }
        return sendWithRedirects(commands.slotOf(args), args);
    }

    /** Returns the command metadata, which is identical on all nodes. */
    private RequestClassifier classifier() {
        RequestClassifier cached = classifier;
        if (cached == null) {
            ServerNode source = fixedNode != null && !(fixedNode instanceof ProxyNode) ? fixedNode : anyMaster();
            cached = new RequestClassifier(deployment
                    .internal()
                    .query(() -> source.managedNode().commandServer().commands()));
            classifier = cached;
        }
        return cached;
    }

    private RespValue sendWithRedirects(int slot, byte[][] args) {
        Route<ClusterNode> route = router.route(slot, slot < 0 ? anyMaster() : owner(slot));
        Reply reply;
        try {
            reply = router.execute(route, args);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return switch (route.step()) {
            case TOO_MANY_REDIRECTS ->
                throw new ClusterjarException("The command was not served after more than " + POLICY.maxRedirects()
                        + " redirects\n" + deployment.internal().summary());
            case UNKNOWN_TARGET ->
                throw new ClusterjarException(
                        "redirected to an address outside the deployment, which only a real client can follow: "
                                + reply.text() + "\n" + deployment.internal().summary());
            default -> reply.value();
        };
    }

    /** The in-process connections to the nodes of a cluster. */
    private final class InProcess implements Transport<ClusterNode> {
        @Override
        public Reply call(ClusterNode node, boolean asking, byte[]... command) {
            if (asking) {
                send(node, node.managedNode().definition().clientNameOf("ASKING"));
            }
            return new Reply(send(node, command));
        }

        @Override
        public @Nullable ClusterNode nodeAt(String host, int port, ClusterNode from) {
            return deployment.nodes().stream()
                    .filter(node -> Redirect.pointsTo(host, port, node.address())
                            || node.managedNode().addresses().announced().equals(new Address(host, port)))
                    .findFirst()
                    .orElse(null);
        }

        @Override
        public ClusterNode ownerOf(int slot) {
            return findOwner(slot);
        }
    }

    private RespValue send(ServerNode node, byte[]... args) {
        try {
            return links.call(node.managedNode(), TIMEOUT, args);
        } catch (IllegalStateException e) {
            throw InternalCalls.translate(e);
        }
    }

    private ClusterNode owner(int slot) {
        ClusterNode cached = router.slots().owner(slot);
        if (cached == null || !cached.isRunning()) {
            cached = findOwner(slot);
            router.slots().assign(slot, slot, cached);
        }
        return cached;
    }

    private ClusterNode findOwner(int slot) {
        return deployment
                .internal()
                .findMasterOfSlot(slot)
                .map(deployment::nodeHandle)
                .orElseGet(this::anyMaster);
    }

    /** Returns a running master, or else a running replica, which will reply with an error. */
    private ClusterNode anyMaster() {
        List<ClusterNode> masters = deployment.masters();
        return Stream.concat(masters.stream(), deployment.nodes().stream().filter(ClusterNode::isRunning))
                .findFirst()
                .orElseThrow(() -> new ClusterjarException(
                        "No node is running\n" + deployment.internal().summary()));
    }

    /** Closes the client's connections. This method is idempotent. */
    @Override
    public void close() {
        links.close();
    }
}
