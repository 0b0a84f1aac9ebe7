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
 * A client inside the JVM: no socket, no thread, some hundred nanoseconds a command. It speaks the nodes' own protocol
 * and follows their redirects, but stands inside the node that it asks: no fault of the network comes between.
 *
 * <p>When its connection is lost, as when the node was started again, the next command comes by a new one. A client of a
 * single node has told that again by then what it was told before: user, database, protocol, name. A transaction is lost
 * with its connection, and the next command says so.
 *
 * <p>For tests that look at what is stored, and for applications at the edge that keep their data in the same process.
 * Not for use by several threads at once; each takes its own.
 *
 * @since 0.1.0
 */
public final class LocalClient implements AutoCloseable {
    /** How long a command may wait for its reply, in real time. */
    public static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final int MAX_REDIRECTS = 16;

    private final RedisDeployment deployment;
    private final @Nullable ServerNode only;
    private final LocalLinks links;
    private final ClusterNode[] owners;
    private @Nullable Requests requests;

    /** A client of one node, or of all when {@code only} is null, for whoever holds the deployment. */
    LocalClient(RedisDeployment deployment, @Nullable ServerNode only) {
        this(deployment, only, new LocalLinks(deployment.launcher()));
    }

    /** The same for a user of the nodes. */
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
     * Runs a command on the node that serves its first key; one without a key on one of the masters. A client of a
     * single node runs all on that, and by one connection: a transaction from MULTI to EXEC as well.
     *
     * @return a {@code String}, {@code Long}, {@code Double}, {@code Boolean}, {@code List}, {@code Map}, {@code Set}
     *     or null
     * @throws RedisErrorException when the reply is an error that is no redirect
     * @throws IllegalArgumentException when the command does not fit this client: one that is followed by messages,
     *     such as SUBSCRIBE; for a client of a whole cluster also one that is about a single connection, such as MULTI
     *     and WAIT
     * @throws IllegalStateException when the node does not run, or does not answer within {@link #TIMEOUT}, or this
     *     client is closed
     */
    public @Nullable Object execute(String... words) {
        return JavaReply.of(run(Words.utf8(words)), RedisErrorException::new);
    }

    /** As {@link #execute(String...)}, in bytes; strings of the reply are {@code byte[]}. */
    public @Nullable Object executeBytes(byte[]... words) {
        Words.check("words", words);
        return JavaReply.inBytes(run(words), RedisErrorException::new);
    }

    /** {@code GET}. */
    public @Nullable String get(String key) {
        Objects.requireNonNull(key, "key");
        return (String) execute("GET", key);
    }

    /** {@code SET}. */
    public void set(String key, String value) {
        Objects.requireNonNull(key, "key");
        Objects.requireNonNull(value, "value");
        execute("SET", key, value);
    }

    /** {@code INCR}; the new value. */
    public long incr(String key) {
        Objects.requireNonNull(key, "key");
        return number(execute("INCR", key));
    }

    /** {@code DEL}; whether the key was there. */
    public boolean del(String key) {
        Objects.requireNonNull(key, "key");
        return number(execute("DEL", key)) == 1;
    }

    /** {@code EXISTS}. */
    public boolean exists(String key) {
        Objects.requireNonNull(key, "key");
        return number(execute("EXISTS", key)) == 1;
    }

    /**
     * {@code EVAL}, on the node that serves the first of {@code keys}.
     *
     * @return what {@link #execute} would
     */
    public @Nullable Object eval(String script, List<String> keys, String... arguments) {
        return execute(ScriptCall.words(script, keys, arguments));
    }

    private static long number(@Nullable Object reply) {
        if (reply instanceof Long value) {
            return value;
        }
        throw new ClusterjarException("reply=" + reply + " is no integer");
    }

    private RespValue run(byte[][] words) {
        Requests known = requests();
        Requests.Effect effect = known.look(words);
        if (effect == Requests.Effect.TALKS) {
            throw new IllegalArgumentException("words[0]=" + Bytes.text(words[0])
                    + ": this client gets one reply for each request, and no messages; connect a real "
                    + "client to addresses()");
        }
        if (only != null) {
            RespValue reply = ask(only, words);
            links.answered(effect, words, reply);
            return reply;
        }
        if (effect != Requests.Effect.NONE && effect != Requests.Effect.MARKS) {
            throw new IllegalArgumentException("words[0]=" + Bytes.text(words[0])
                    + " is about one connection, and this client has one to each node; "
                    + "masterOf(key).client() has just one");
        }
        return follow(known.slotOf(words), words);
    }

    /** The nodes' own table, which is the same on all of them. */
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
                        case "CLUSTERDOWN" -> slot < 0 ? node : findOwner(slot); // it may be cut off from a new owner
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
        throw new ClusterjarException("more than " + MAX_REDIRECTS + " redirects\n" + deployment.describe());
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

    /** A running master; when there is none, a running replica, which will say so. */
    private ClusterNode anyMaster() {
        List<ClusterNode> masters = deployment.masters();
        return Stream.concat(masters.stream(), deployment.nodes().stream().filter(ClusterNode::isRunning))
                .findFirst()
                .orElseThrow(() -> new ClusterjarException("no node runs\n" + deployment.describe()));
    }

    /** Leaves the nodes. Closing twice is fine. */
    @Override
    public void close() {
        links.close();
    }
}
