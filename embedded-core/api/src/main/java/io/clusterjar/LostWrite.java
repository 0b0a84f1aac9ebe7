package io.clusterjar;

import io.clusterjar.engine.recording.RecordedRequest;
import io.clusterjar.internal.findings.Loss;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A write that a node acknowledged and the deployment later discarded. Each write command of a transaction or script is
 * listed separately. Times count from the start of the {@link Timeline}. Immutable.
 *
 * @see RedisDeployment#lostWrites()
 * @since 0.1.0
 */
public final class LostWrite {
    /** The event that discarded a write. */
    public enum Cause {
        /** A replica without the write was promoted. The old master has not resynchronised yet. */
        FAILOVER,
        /** The master or writable replica crashed or lost power, and the write was not in its files. */
        CRASH,
        /** The master or writable replica shut down or restarted, and the write was not in the data that it loaded. */
        RESTART,
        /** The former master or writable replica replaced its data with that of its master. */
        RESYNC,
        /** The key's slot passed to another node without the write. */
        MIGRATION
    }

    private final Loss loss;

    LostWrite(Loss loss) {
        this.loss = loss;
    }

    /** Returns the command and its arguments as one line, such as {@code SET cart:42 book}. */
    public String request() {
        return loss.request().text();
    }

    /** Returns the upper-case command name, such as {@code SET} or {@code XGROUP CREATE}. */
    public String command() {
        return loss.request().command();
    }

    /** Returns the first key, truncated like an argument, or empty for a command without keys. */
    public Optional<String> key() {
        return Optional.of(loss.request().key()).filter(key -> !key.isEmpty());
    }

    /**
     * Returns true if {@code key} in UTF-8 is one of the command's keys, as {@code COMMAND GETKEYS} lists them. Unlike a
     * comparison with {@link #key()}, this also matches a key that is truncated or escaped there. Only the first 65,536
     * keys of a command are recorded.
     *
     * @since 0.1.0
     */
    public boolean hasKey(String key) {
        byte[] bytes = Objects.requireNonNull(key, "key").getBytes(StandardCharsets.UTF_8);
        return loss.keyHashes().contains(RecordedRequest.hashOf(bytes));
    }

    /**
     * Returns up to 15 arguments after the command name. One of more than 64 bytes is truncated and ends with
     * {@code ...}. Control characters and bytes that are not UTF-8 appear as {@code \xNN}.
     */
    public List<String> args() {
        return loss.request().args();
    }

    /** Returns whether the client sent the command directly, in a transaction or through a script. */
    public RequestSource source() {
        return loss.request().source();
    }

    /**
     * Returns the name of the client's {@linkplain ClientView view}, or else its {@code CLIENT SETNAME}. Without either,
     * it is {@code clients}, or {@code in-jvm} for a {@link LocalClient} and {@code execute()} for
     * {@link ClusterNode#execute}.
     */
    public String client() {
        return loss.request().client();
    }

    /** Returns the name of the node that acknowledged the write. */
    public String node() {
        return loss.request().node();
    }

    /** Returns the time of the acknowledgement. */
    public Duration acknowledgedAt() {
        return Duration.ofNanos(loss.request().atNs());
    }

    /** Returns the fault that was active at the acknowledgement. Of several, it is the latest that affects the node. */
    public Optional<String> fault() {
        return Optional.of(loss.fault()).filter(fault -> !fault.isEmpty());
    }

    /** Returns the time at which the write was discarded. */
    public Duration discardedAt() {
        return Duration.ofNanos(loss.discardedNs());
    }

    /** Returns the kind of event that discarded the write. */
    public Cause cause() {
        return loss.cause();
    }

    /** Returns that event as a clause, such as {@code node-3 resynchronized from node-6}. */
    public String reason() {
        return loss.reason();
    }

    /**
     * Returns true if Redis' guarantees permit this loss. Replication is asynchronous, so they permit most losses in a
     * failover or crash. A cluster limits how old such a write can be, and how long a replaced master can acknowledge
     * writes; {@link io.clusterjar.check.LossChecker} lists the rules. The limits follow from the nodes' configuration,
     * with a tolerance of 2s. A loss that is not permitted points to a server bug or to an unsafe administrative
     * command.
     *
     * @since 0.1.0
     */
    public boolean isPermitted() {
        return loss.permitted();
    }

    /**
     * Returns why the loss is or is not {@linkplain #isPermitted permitted}, as a clause such as
     * {@code node-6 took over before it had received the write}.
     *
     * @since 0.1.0
     */
    public String explanation() {
        return loss.explanation();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof LostWrite write && loss.equals(write.loss);
    }

    @Override
    public int hashCode() {
        return loss.hashCode();
    }

    /** Returns two lines: who acknowledged the write; what discarded it, and whether Redis permits that. */
    @Override
    public String toString() {
        return loss.toString();
    }
}
