package io.clusterjar;

import io.clusterjar.base.Bytes;
import io.clusterjar.client.JavaReply;
import io.clusterjar.client.ScriptCall;
import io.clusterjar.client.Words;
import io.clusterjar.launch.LocalLinks;
import io.clusterjar.launch.Requests;
import io.clusterjar.protocol.RespValue;
import io.clusterjar.slot.Slots;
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

    private static final int MAX_REDIRECTS = 16;

    private final RedisDeployment deployment;
    private final @Nullable ServerNode only;
    private final LocalLinks links;
    private final ClusterNode[] owners;
    private @Nullable Requests requests;

    /** Creates a client of one node, or of the whole cluster if {@code fixedNode} is null. */
    LocalClient(RedisDeployment deployment, @Nullable ServerNode only) {
        this(deployment, only, new LocalLinks(deployment.launcher()));
    }

    /** Creates a client that authenticates as an ACL user. */
    LocalClient(RedisDeployment deployment, @Nullable ServerNode only, String user, String password) {
        this(
                deployment,
                only,
                new LocalLinks(
                        deployment.launcher(),
                        new LocalLinks.Login(
                                Objects.requireNonNull(user, "user"), Objects.requireNonNull(password, "password"))));
    }

    private LocalClient(RedisDeployment deployment, @Nullable ServerNode only, LocalLinks links) {
        this.deployment = deployment;
        this.only = only;
        this.links = links;
        this.owners = new ClusterNode[only == null ? Slots.COUNT : 0];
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
        return JavaReply.of(run(Words.utf8(words)), RedisErrorException::new);
    }

    /**
     * Executes a binary command like {@link #execute(String...)}. Strings in the reply are returned as {@code byte[]}.
     */
    public @Nullable Object executeBytes(byte[]... words) {
        Words.check("words", words);
        return JavaReply.inBytes(run(words), RedisErrorException::new);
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
        return number(execute("INCR", key));
    }

    /** Executes {@code DEL} and returns true if the key existed. */
    public boolean del(String key) {
        Objects.requireNonNull(key, "key");
        return number(execute("DEL", key)) == 1;
    }

    /**
     * Executes {@code EXISTS} and returns true if the key exists.
     */
    public boolean exists(String key) {
        Objects.requireNonNull(key, "key");
        return number(execute("EXISTS", key)) == 1;
    }

    /**
     * Executes {@code EVAL} on the node that serves the first key.
     *
     * @return the reply, converted as by {@link #execute}
     */
    public @Nullable Object eval(String script, List<String> keys, String... arguments) {
        return execute(ScriptCall.words(script, keys, arguments));
    }

    private static long number(@Nullable Object reply) {
        if (reply instanceof Long value) {
            return value;
        }
        throw new ClusterjarException("reply=" + reply + " is not an integer");
    }

    private RespValue run(byte[][] words) {
        Requests known = requests();
        Requests.Effect effect = known.look(words);
        if (effect == Requests.Effect.TALKS) {
            throw new IllegalArgumentException("words[0]=" + Bytes.text(words[0])
                    + ": LocalClient does not support commands that stream messages; connect a network "
                    + "client to addresses()");
        }
        if (only != null) {
            RespValue reply = ask(only, words);
            links.answered(effect, words, reply);
            return reply;
        }
        if (effect != Requests.Effect.NONE && effect != Requests.Effect.MARKS) {
            throw new IllegalArgumentException("words[0]=" + Bytes.text(words[0])
                    + " needs a single connection, but a cluster client has one per node; "
                    + "use masterOf(key).client()");
        }
        return follow(known.slotOf(words), words);
    }

    /** Returns the command metadata, which is identical on all nodes. */
    private Requests requests() {
        Requests known = requests;
        if (known == null) {
            ServerNode asked = only != null && !(only instanceof ProxyNode) ? only : anyMaster();
            known = new Requests(
                    deployment.query(() -> asked.member().commands()).get());
            requests = known;
        }
        return known;
    }

    private RespValue follow(int slot, byte[][] words) {
        ClusterNode node = slot < 0 ? anyMaster() : owner(slot);
        boolean asking = false;
        for (int redirects = 0; redirects < MAX_REDIRECTS; redirects++) {
            if (asking) {
                ask(node, node.member().clientNameOf("ASKING"));
            }
            RespValue reply = ask(node, words);
            if (!(reply instanceof RespValue.ErrorReply error)) {
                return reply;
            }
            ClusterNode next =
                    switch (error.code()) {
                        case "MOVED", "ASK" -> target(error.text());
                        case "CLUSTERDOWN" ->
                            slot < 0 ? node : findOwner(slot); // the node may be partitioned from the new owner
                        default -> node;
                    };
            asking = error.code().equals("ASK");
            if (next == node && !asking) {
                return reply;
            }
            node = next;
            if (!asking && slot >= 0) {
                owners[slot] = node;
            }
        }
        throw new ClusterjarException(
                "The command was not served after more than " + MAX_REDIRECTS + " redirects\n" + deployment.describe());
    }

    private RespValue ask(ServerNode node, byte[]... words) {
        try {
            return links.ask(node.member(), TIMEOUT, words);
        } catch (IllegalStateException e) {
            throw Behind.named(e);
        }
    }

    private ClusterNode target(String redirect) {
        Redirect target = Redirect.of(redirect);
        return deployment.nodes().stream()
                .filter(node -> target.leadsTo(node.address()))
                .findFirst()
                .orElseThrow(() -> new ClusterjarException(
                        "redirected to an address outside the deployment, which only a real client can follow: "
                                + redirect + "\n" + deployment.describe()));
    }

    private ClusterNode owner(int slot) {
        ClusterNode known = owners[slot];
        if (known == null || !known.isRunning()) {
            known = findOwner(slot);
            owners[slot] = known;
        }
        return known;
    }

    private ClusterNode findOwner(int slot) {
        ClusterNode found = deployment.query(() -> deployment.masterOfSlotOrNull(slot));
        return found != null ? found : anyMaster();
    }

    /** Returns a running master, or else a running replica, which will reply with an error. */
    private ClusterNode anyMaster() {
        List<ClusterNode> masters = deployment.masters();
        return Stream.concat(masters.stream(), deployment.nodes().stream().filter(ClusterNode::isRunning))
                .findFirst()
                .orElseThrow(() -> new ClusterjarException("No node is running\n" + deployment.describe()));
    }

    /** Closes the client's connections. This method is idempotent. */
    @Override
    public void close() {
        links.close();
    }
}
