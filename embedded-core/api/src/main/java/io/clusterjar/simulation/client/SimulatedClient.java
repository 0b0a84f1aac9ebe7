package io.clusterjar.simulation.client;

import io.clusterjar.ClientView;
import io.clusterjar.ClusterNode;
import io.clusterjar.RedisDeployment;
import io.clusterjar.access.Handles;
import io.clusterjar.check.History;
import io.clusterjar.engine.client.EvalArgs;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.engine.port.time.TimeLimits;
import io.clusterjar.internal.simulation.client.ClientSession;
import io.clusterjar.internal.simulation.client.PendingCommand;
import io.clusterjar.runtime.VirtualTimeRuntime;
import io.clusterjar.runtime.simthread.Signal;
import io.clusterjar.runtime.simthread.VirtualClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * A Redis client that runs in virtual time, with its own network endpoint. It authenticates with the deployment's
 * password, follows redirects and reconnects. In a standalone deployment it uses the initial master. With sentinels, it
 * looks up the master of the first master name for each command.
 *
 * <pre>{@code
 * SimulatedClient client = run.client("c1");
 * run.thread("writer", () -> {
 *     while (!run.isOver()) {
 *         client.set("cart:1", "book");          // blocks in virtual time
 *     }
 * });
 * client.executeAsync("INCR", "visits").thenAccept(visits -> ...);   // needs no thread
 * }</pre>
 *
 * <p>Call blocking methods from a simulated thread or, outside a run, from the thread that owns the deployment.
 * Scheduled tasks must use {@link #executeAsync}. A command is retried only if it was certainly not executed. A failed
 * command throws one of these exceptions:
 *
 * <ul>
 *   <li>{@link io.clusterjar.RedisErrorException}: a node replied with an error.
 *   <li>{@link NotReachedException}: the command reached no node in time and was not executed.
 *   <li>{@link UnknownOutcomeException}: the command was sent, but no reply arrived.
 * </ul>
 *
 * @since 0.1.0
 */
public final class SimulatedClient {
    /** The default command timeout, which includes connecting and redirects. */
    public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(2);

    private static final Duration FUTURE_TIMEOUT = Duration.ofHours(1);

    /** The error message suffix for a blocking call made where blocking is not allowed. */
    private static final String CANNOT_BLOCK_HINT =
            " here: scheduled tasks, callbacks, conditions and invariants must not block; use "
                    + "executeAsync(..).thenAccept(..) or run.thread(name, body)";

    private final RedisDeployment deployment;
    private final VirtualClient process;
    private final ClientView view;
    private final ClientSession session;
    private final HistoryWriter history;
    private @Nullable ClusterNode neighbour;

    private SimulatedClient(RedisDeployment deployment, String name) {
        this.deployment = deployment;
        this.view = deployment.clientView(name);
        this.process = VirtualTimeRuntime.of(
                        Handles.deployment(deployment).launcher().runtime())
                .client(name);
        this.history = new HistoryWriter(deployment, name);
        this.session = new ClientSession(
                Handles.deployment(deployment),
                process,
                DEFAULT_TIMEOUT,
                NotReachedException::new,
                UnknownOutcomeException::new);
    }

    /**
     * Creates a client for a virtual-time deployment outside a simulation run.
     *
     * @param name letters, digits, {@code -} and {@code _}; the endpoint is named {@code client:name}
     * @throws IllegalArgumentException if the deployment runs in real time
     */
    public static SimulatedClient of(RedisDeployment deployment, String name) {
        Objects.requireNonNull(deployment, "deployment");
        return new SimulatedClient(deployment, name);
    }

    // ---- identity and settings

    /** Returns the client's name. */
    public String name() {
        return process.name();
    }

    /** Returns the deployment that this client connects to. */
    public RedisDeployment deployment() {
        return deployment;
    }

    /** Returns the client's network endpoint, for faults such as {@code network().partition(client.view(), node)}. */
    public ClientView view() {
        return view;
    }

    /** Places the client beside a node, so that network faults on the node also affect the client. */
    public SimulatedClient placeWith(ClusterNode node) {
        view.placeWith(node);
        neighbour = node;
        return this;
    }

    /** Undoes {@link #placeWith}. A new client is not placed beside any node. */
    public SimulatedClient placeAlone() {
        view.placeAlone();
        neighbour = null;
        return this;
    }

    /** Returns the node set by {@link #placeWith}, or null if there is none. */
    public @Nullable ClusterNode neighbour() {
        return neighbour;
    }

    /** Returns the command timeout. */
    public Duration timeout() {
        return session.timeout();
    }

    /**
     * Sets the timeout for subsequent commands.
     *
     * @param limit 1 ms or more
     */
    public SimulatedClient timeout(Duration limit) {
        if (TimeLimits.check("limit", limit).toMillis() < 1) {
            throw new IllegalArgumentException("limit=" + Durations.format(limit) + " must be 1ms or more");
        }
        session.setTimeout(limit);
        return this;
    }

    /**
     * Records subsequent commands in a history: {@code GET}, {@code SET}, {@code INCR}, {@code INCRBY},
     * {@code SMEMBERS}, {@code LRANGE 0 -1}, and {@code DEL}, {@code SADD} and {@code RPUSH} with one key, member or
     * element. Rejected and unsent commands are recorded as failed, and unanswered ones as unknown. An acknowledgement
     * includes the node and its replication offset at the time of the reply. A {@code GET} counts as a counter read if
     * the history increments the key and never sets it.
     *
     * <p>Other commands, such as {@code SET .. PX}, {@code EXPIRE}, {@code DECR} and scripts, are not recorded. Do not
     * use them on recorded keys, because checkers would reach wrong verdicts.
     */
    public SimulatedClient recordIn(History history) {
        this.history.setHistory(history);
        return this;
    }

    // ---- commands

    /**
     * Executes a command on the node that serves its key.
     *
     * @return a {@code String}, {@code Long}, {@code Double}, {@code Boolean}, {@code List}, {@code Map}, {@code Set}
     *     or null
     */
    public @Nullable Object execute(String... words) {
        if (!process.threads().canWait()) {
            throw new IllegalStateException(name() + " cannot wait for " + commandName(words) + CANNOT_BLOCK_HINT);
        }
        return await(executeAsync(words));
    }

    private static String commandName(String... args) {
        return args.length == 0 ? "a command" : args[0];
    }

    /**
     * Sends a command without blocking. The future completes with the result or exception of {@link #execute}. Wait for
     * it with {@link #await}: its own {@code get} and {@code join} would stall the simulation.
     */
    public CompletableFuture<@Nullable Object> executeAsync(String... words) {
        return send(null, words);
    }

    /** Sends a command like {@link #executeAsync(String...)}, but tries {@code first} regardless of the key. */
    public CompletableFuture<@Nullable Object> executeAsync(ClusterNode first, String... words) {
        return send(Handles.server(first).clientAddress(), words);
    }

    private CompletableFuture<@Nullable Object> send(@Nullable Address first, String... words) {
        PendingCommand command = session.prepare(first, words);
        history.track(command, words);
        return command.start(session.timeout());
    }

    /**
     * Waits for a future in virtual time, and returns its value or throws its exception.
     *
     * @throws IllegalStateException if it does not complete within one hour of virtual time
     */
    public <T extends @Nullable Object> T await(CompletableFuture<T> future) {
        if (!future.isDone()) {
            if (!process.threads().canWait()) {
                throw new IllegalStateException(name() + " cannot wait for a future" + CANNOT_BLOCK_HINT);
            }
            Signal done = process.threads().signal();
            var _ = future.whenComplete((_, _) -> done.raise());
            if (!done.await(FUTURE_TIMEOUT) && !future.isDone()) {
                throw new IllegalStateException(
                        "The future did not complete within " + Durations.format(FUTURE_TIMEOUT) + " of virtual time");
            }
        }
        try {
            return future.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw e;
        }
    }

    /** Executes {@code GET} and returns the value, or null if the key does not exist. */
    public @Nullable String get(String key) {
        return (String) execute("GET", key);
    }

    /** Executes {@code SET}. */
    public void set(String key, String value) {
        execute("SET", key, value);
    }

    /** Executes {@code DEL} and returns true if the key existed. */
    public boolean del(String key) {
        return executeForLong("DEL", key) == 1;
    }

    /** Executes {@code INCR} and returns the new value. */
    public long incr(String key) {
        return executeForLong("INCR", key);
    }

    /** Executes {@code INCRBY} and returns the new value. */
    public long incrBy(String key, long amount) {
        return executeForLong("INCRBY", key, Long.toString(amount));
    }

    /** Executes {@code SADD} and returns true if the member is new. */
    public boolean sadd(String key, String member) {
        return executeForLong("SADD", key, member) == 1;
    }

    /** Executes {@code SMEMBERS} and returns the members. */
    public List<String> smembers(String key) {
        return toStrings(execute("SMEMBERS", key));
    }

    /** Executes {@code RPUSH} and returns the new length. */
    public long rpush(String key, String element) {
        return executeForLong("RPUSH", key, element);
    }

    /** Executes {@code LRANGE key 0 -1} and returns the elements. */
    public List<String> elements(String key) {
        return toStrings(execute("LRANGE", key, "0", "-1"));
    }

    /** Executes {@code EVAL} on the node that serves the first key, and returns the reply like {@link #execute}. */
    public @Nullable Object eval(String script, List<String> keys, String... arguments) {
        return execute(EvalArgs.of(script, keys, arguments));
    }

    /**
     * Executes {@code WAIT} on the node that serves {@code key}, and returns the number of replicas that acknowledged.
     * {@code WAIT} applies to the current connection, so after a reconnect the client must first modify data again.
     *
     * @throws UnknownOutcomeException if the client has not written over the current connection, or no reply arrives
     */
    public long waitFor(String key, int replicas, Duration limit) {
        if (!process.threads().canWait()) {
            throw new IllegalStateException(name() + " cannot wait for WAIT" + CANNOT_BLOCK_HINT);
        }
        return (Long) Objects.requireNonNull(await(session.sendWait(key, replicas, limit)));
    }

    static List<String> toStrings(@Nullable Object reply) {
        List<String> strings = new ArrayList<>();
        if (reply instanceof Iterable<?> elements) {
            elements.forEach(element -> strings.add(String.valueOf(element)));
        }
        return strings;
    }

    private long executeForLong(String... args) {
        if (execute(args) instanceof Long value) {
            return value;
        }
        throw new IllegalStateException(args[0] + " did not return an integer");
    }

    /**
     * Resets all connections, as a client crash would. Commands in flight have an unknown outcome. The next command
     * reconnects.
     */
    public void disconnect() {
        session.disconnect();
    }

    @Override
    public String toString() {
        return process.endpoint();
    }
}
