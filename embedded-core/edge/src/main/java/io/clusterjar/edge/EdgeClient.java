package io.clusterjar.edge;

import io.clusterjar.ClusterjarException;
import io.clusterjar.DeploymentClosedException;
import io.clusterjar.RedisErrorException;
import io.clusterjar.edge.internal.client.CallOptions;
import io.clusterjar.edge.internal.client.Outcome;
import io.clusterjar.edge.internal.client.SessionPool;
import io.clusterjar.edge.internal.outbox.KeyEvent;
import io.clusterjar.edge.internal.outbox.OutboxService;
import io.clusterjar.engine.client.EvalArgs;
import io.clusterjar.engine.client.JavaReplyDecoder;
import io.clusterjar.engine.client.RequestArgs;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.engine.site.events.EventKeys;
import io.clusterjar.engine.util.Bytes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The client of an {@link EdgeRedis}. It executes commands for this machine's slots in process, and follows redirects to
 * other machines. Immutable and thread-safe. Up to 256 commands run at once, beside 4,096 that can block, and
 * further callers wait.
 *
 * <p>Until its {@linkplain #withTimeout timeout}, the client retries a command that was certainly not executed: after
 * {@code MOVED}, {@code ASK}, {@code TRYAGAIN}, {@code CLUSTERDOWN}, {@code LOADING} or {@code NOREPLICAS}, and while the
 * node is stopped or unreachable. An error that a script returns reaches the caller, whatever its code. The client also
 * repeats a read whose reply was lost. It never repeats another command that may have been executed.
 *
 * <p>By default, a write returns once it is {@linkplain EdgeRedisBuilder#confirmReplies confirmed}, which takes an
 * fsync. Use {@link #executeAll} for many commands.
 *
 * <p>ACL rules and {@code rename-command} do not apply on this machine. On other machines, the client authenticates with
 * this machine's password, or else with {@code masteruser} and {@code masterauth}, and uses the nodes' certificate.
 *
 * @since 0.1.0
 */
public final class EdgeClient {
    private final SessionPool sessions;
    private final CallOptions options;

    EdgeClient(SessionPool sessions) {
        this(sessions, CallOptions.DEFAULT);
    }

    private EdgeClient(SessionPool sessions, CallOptions options) {
        this.sessions = sessions;
        this.options = options;
    }

    /**
     * Returns a client with another time limit for each command, including its retries. The default is 30 seconds. The
     * limit also ends a blocking command such as {@code BLPOP}. An attempt that began just before the limit can exceed
     * it by up to three seconds.
     *
     * @param timeout from 1 millisecond to 1 day
     */
    public EdgeClient withTimeout(Duration timeout) {
        return new EdgeClient(sessions, options.withTimeout(timeout));
    }

    /**
     * Returns a client whose writes return only after {@code replicas} replicas have received them, as with {@code
     * WAIT}. If they do not within the timeout, the write throws {@link UnconfirmedWriteException}, and is not undone.
     *
     * @param replicas 0 or more
     */
    public EdgeClient waitingForReplicas(int replicas) {
        return new EdgeClient(sessions, options.withReplicas(replicas));
    }

    /**
     * Returns a client whose writes return only after the master has fsynced them, as with {@code WAITAOF}. Combined with
     * {@link #waitingForReplicas}, the replicas must fsync them too. Otherwise the write throws {@link
     * UnconfirmedWriteException}, and is not undone.
     */
    public EdgeClient waitingForFsync() {
        return new EdgeClient(sessions, options.withFsync());
    }

    /**
     * Returns a client whose writes are <em>confirmed</em>: each returns only after a majority of the copies of its key
     * has fsynced it. A site keeps a confirmed write through crashes, power cuts, partitions and the loss of one disk. The
     * copies fsync at once, whatever {@code appendfsync} is. A machine without peers is its own majority.
     *
     * <p>A write that is not confirmed within the timeout throws {@link UnconfirmedWriteException}, and is not undone.
     * With {@code replicas(2)}, writes are confirmed while one machine is away. With {@code replicas(1)}, they are not.
     *
     * <p>A write command or a script also waits if it changes nothing or returns an error, so a replaced master cannot
     * confirm it. <b>Reads do not wait</b>, including {@code EVAL_RO} and {@code FCALL_RO}: they can return an outdated
     * value, or one that is lost later. Read with {@code eval}, or use {@link EdgeRedisBuilder#confirmReplies}.
     *
     * @throws IllegalArgumentException if combined with {@link #waitingForReplicas}
     * @since 0.1.0
     */
    public EdgeClient waitingForMajority() {
        return new EdgeClient(sessions, options.withMajority());
    }

    /**
     * Returns a client that queues an event in the {@link Outbox} with each command that changes data. The change and
     * the event are stored, replicated and lost together. A command that changes nothing, such as a failed {@code SET ..
     * NX}, queues nothing. A script that has written queues the event, even if it then fails.
     *
     * <pre>{@code
     * edge.client().withEvent(Map.of("sold", "tea")).execute("DECR", "stock:tea");
     * }</pre>
     *
     * <p>The command must have a key, and every machine of a site must have the outbox. At the outbox's limit, the
     * command throws {@link OutboxFullException}, and has changed nothing.
     *
     * <p>The events have the order of the writes on a single machine, and that within each hash slot in a site. They
     * are not ordered with those of {@link Outbox#add}. Delivery begins within 100 ms, or 1 second after a quiet
     * minute. With {@code replicas(1)}, a shard sends no event while a copy is away.
     *
     * <p>The events are in lists named <code>clusterjar:outbox:{N}</code>, which {@code KEYS} and {@code DBSIZE}
     * include. {@code DEL} and {@code CLUSTER FLUSHSLOT} delete them. {@code FLUSHALL} and {@code FLUSHDB} keep them,
     * and fail if the free heap is below six times their size; eviction skips them. {@link Outbox#lost()} counts the
     * deleted events. Every machine with a copy of the shard keeps the delivered ones, as {@link Outbox} describes.
     *
     * <p>{@link EdgeRedisBuilder#outboxLimit} applies to each master, beside the queue of {@link Outbox#add}. The bytes
     * include about 50 for each event.
     *
     * @param event as for {@link Outbox#add}
     * @since 0.1.0
     */
    public EdgeClient withEvent(Map<String, String> event) {
        List<byte[]> fields = Outbox.fields(event, Bytes::utf8);
        OutboxService.check(fields);
        return new EdgeClient(sessions, options.withEvent(() -> KeyEvent.encode(fields)));
    }

    /**
     * Executes a command on the master of its first key.
     *
     * <p>In a site, {@code KEYS}, {@code SCAN}, {@code RANDOMKEY}, {@code DBSIZE}, {@code FLUSHALL}, {@code FLUSHDB},
     * {@code SCRIPT LOAD}, {@code EXISTS} and {@code FLUSH}, and the writes of {@code FUNCTION} and Search cover all
     * shards, one after another. They wait until every master serves and no slot is moving. After a failover or a resize,
     * a {@code SCAN} starts again, so it can return a key twice. Any other command without a key runs on one node of
     * this machine, if possible a master.
     *
     * @param words the command and its arguments
     * @return a {@code String}, {@code Long}, {@code List} or null
     * @throws RedisErrorException if the reply is an error that the client does not retry
     * @throws UnconfirmedWriteException if the command may have changed data, but was not confirmed
     * @throws DeploymentClosedException if the {@link EdgeRedis} is closed; the command has changed nothing
     * @throws ClusterjarException itself after the timeout or an interrupt; the command has changed nothing
     * @throws IllegalArgumentException if the command depends on one connection, such as {@code MULTI}, {@code SELECT},
     *     {@code WAIT} or {@code SUBSCRIBE}
     */
    public @Nullable Object execute(String... words) {
        return decode(run(RequestArgs.utf8(words)));
    }

    private static @Nullable Object decode(RespValue reply) {
        return JavaReplyDecoder.of(requireSpace(reply), RedisErrorException::new);
    }

    /** Executes a binary command like {@link #execute}. Strings in the reply are returned as {@code byte[]}. */
    public @Nullable Object executeBytes(byte[]... words) {
        RequestArgs.check("words", words);
        return JavaReplyDecoder.ofBinary(requireSpace(run(words)), RedisErrorException::new);
    }

    /**
     * Executes many commands, and waits once for all of them. The commands share round trips and fsyncs, and the shards
     * of a site work at the same time. The commands are no transaction: each succeeds or fails alone, and other clients
     * can run between them.
     *
     * <pre>{@code
     * List<EdgeClient.Result> results = client.executeAll(List.of(List.of("SET", "a", "1"), List.of("INCR", "b")));
     * Object count = results.get(1).value(); // throws if INCR has failed
     * }</pre>
     *
     * <p>Commands take effect in their order: on a single machine all of them, and in a site those of each hash slot. The
     * client retries a rejected command only if that keeps the order. The {@linkplain #withTimeout timeout} applies to
     * the whole call.
     *
     * <p>In a site, a command without a key runs after all earlier commands and before all later ones. So does each
     * write of a client that waits for replicas, an fsync or a majority.
     *
     * @param commands the words of each command, as for {@link #execute}
     * @return one result for each command, in the same order
     * @throws IllegalArgumentException if {@link #execute} would throw it for a command; no command was sent
     * @throws ClusterjarException if the client is closed or too busy; no command was sent
     * @since 0.1.0
     */
    public List<Result> executeAll(List<? extends List<String>> commands) {
        List<byte[][]> encoded =
                new ArrayList<>(Objects.requireNonNull(commands, "commands").size());
        for (List<String> words : commands) {
            encoded.add(
                    RequestArgs.utf8(Objects.requireNonNull(words, "command").toArray(new String[0])));
        }
        try {
            return encoded.isEmpty()
                    ? List.of()
                    : sessions.executeAll(encoded, options).stream()
                            .map(EdgeClient::resultOf)
                            .toList();
        } catch (IOException e) {
            throw translate(e);
        }
    }

    private static Result resultOf(Outcome outcome) {
        try {
            return outcome.failure() != null
                    ? new Result(null, translate(outcome.failure()))
                    : new Result(decode(Objects.requireNonNull(outcome.reply())), null);
        } catch (RedisErrorException | OutboxFullException e) {
            return new Result(null, e);
        }
    }

    /** Executes {@code GET} and returns the value, or null if the key does not exist. */
    public @Nullable String get(String key) {
        return (String) execute("GET", Objects.requireNonNull(key, "key"));
    }

    /** Executes {@code SET}. */
    public void set(String key, String value) {
        execute("SET", Objects.requireNonNull(key, "key"), Objects.requireNonNull(value, "value"));
    }

    /** Executes {@code INCR} and returns the new value. */
    public long incr(String key) {
        return integer("INCR", key);
    }

    /** Executes {@code DEL} and returns true if the key existed. */
    public boolean del(String key) {
        return integer("DEL", key) == 1;
    }

    /** Executes {@code EXISTS} and returns true if the key exists. */
    public boolean exists(String key) {
        return integer("EXISTS", key) == 1;
    }

    /**
     * Executes {@code EVAL} on the master of the first key. Use a script where you would use a transaction.
     *
     * @return the reply, converted as by {@link #execute}
     */
    public @Nullable Object eval(String script, List<String> keys, String... arguments) {
        return execute(EvalArgs.of(script, keys, arguments));
    }

    private long integer(String command, String key) {
        Object reply = execute(command, Objects.requireNonNull(key, "key"));
        if (reply instanceof Long value) {
            return value;
        }
        throw new ClusterjarException("reply=" + reply + " of " + command + " is not an integer");
    }

    private RespValue run(byte[][] command) {
        try {
            return sessions.execute(command, options);
        } catch (IOException e) {
            throw translate(e);
        }
    }

    private static RuntimeException translate(Exception failure) {
        return failure instanceof RuntimeException unchecked
                ? unchecked
                : new UnconfirmedWriteException(failure.getMessage(), failure);
    }

    private static RespValue requireSpace(RespValue reply) {
        if (reply instanceof RespValue.ErrorReply error && error.code().equals(EventKeys.FULL)) {
            throw new OutboxFullException(
                    error.text().substring(EventKeys.FULL.length()).strip());
        }
        return reply;
    }

    /**
     * The result of one command of {@link #executeAll}. Immutable.
     *
     * @since 0.1.0
     */
    public static final class Result {
        private final @Nullable Object value;
        private final @Nullable RuntimeException error;

        private Result(@Nullable Object value, @Nullable RuntimeException error) {
            this.value = value;
            this.error = error;
        }

        /** Returns what {@link EdgeClient#execute} would have returned, or throws the {@link #error}. */
        public @Nullable Object value() {
            if (error != null) {
                throw error;
            }
            return value;
        }

        /** Returns what {@link EdgeClient#execute} would have thrown, or empty if the command has succeeded. */
        public Optional<RuntimeException> error() {
            return Optional.ofNullable(error);
        }

        @Override
        public String toString() {
            return String.valueOf(error != null ? error : value);
        }
    }
}
