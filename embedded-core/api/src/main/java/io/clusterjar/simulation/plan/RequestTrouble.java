package io.clusterjar.simulation.plan;

import io.clusterjar.ActiveFault;
import io.clusterjar.Moment;
import io.clusterjar.RedisDeployment;
import io.clusterjar.RedisError;
import io.clusterjar.RequestFault;
import io.clusterjar.When;
import io.clusterjar.engine.port.time.TimeLimits;
import io.clusterjar.internal.simulation.plan.SelectorText;
import java.time.Duration;
import java.util.Objects;

/**
 * A fault triggered by matching client requests, like {@link RedisDeployment#when}. Nodes that it crashes restart when
 * it is healed.
 *
 * @param nodes the nodes that receive the requests
 * @param command the command, such as {@code SET} or {@code CONFIG|GET}; empty matches any
 * @param key a key pattern without whitespace, {@code ;}, parentheses or a trailing comma; empty matches any request
 * @param nth the one matching request to affect, counted from 1; 0 affects all
 * @param what the action
 * @deprecated Use {@link FaultSpec#parse} or {@link FaultSpec#of}.
 * @since 0.1.0
 */
@Deprecated(since = "0.1.0")
public record RequestTrouble(Selector nodes, String command, String key, long nth, Happening what)
        implements FaultSpec {
    /** Validates the arguments. */
    public RequestTrouble {
        Objects.requireNonNull(command, "command");
        Objects.requireNonNull(key, "key");
        Objects.requireNonNull(nodes, "nodes");
        Objects.requireNonNull(what, "what");
        ReleasedRecords.check(ActiveFault.Kind.REQUEST, "nodes", nodes);
        if (!command.matches("[A-Za-z0-9_.|-]*")) {
            throw new IllegalArgumentException(
                    "command=" + command + " is not a command name; write a subcommand as CONFIG|GET");
        }
        if (!key.isEmpty()) {
            SelectorText.checkKey(key);
        }
        if (key.endsWith(",")) {
            throw new IllegalArgumentException("key=" + key + " must not end with a comma");
        }
        if (nth < 0) {
            throw new IllegalArgumentException("nth=" + nth + " must be 0 or more");
        }
    }

    /** The action applied to a matching request. */
    public sealed interface Happening {
        /** Registers the action for the requests that {@code when} matches. */
        RequestFault plan(When when);

        /** An error reply, sent instead of executing the command. */
        record Refusal(RedisError error) implements Happening {
            /** Rejects null. */
            public Refusal {
                Objects.requireNonNull(error, "error");
            }

            @Override
            public RequestFault plan(When when) {
                return when.answerError(error);
            }

            @Override
            public String toString() {
                return "error=" + error;
            }
        }

        /** A delay before the command executes, of 1 ms or more. */
        record Delay(Duration duration) implements Happening {
            /** Validates the delay and truncates it to milliseconds. */
            public Delay {
                duration = TimeLimits.wholeMillis("duration", duration);
            }

            @Override
            public RequestFault plan(When when) {
                return when.delay(duration);
            }

            @Override
            public String toString() {
                return "delay=" + duration.toMillis();
            }
        }

        /** A dropped client connection. */
        record Drop(Moment moment) implements Happening {
            /** Rejects null. */
            public Drop {
                Objects.requireNonNull(moment, "moment");
            }

            @Override
            public RequestFault plan(When when) {
                return when.dropConnection(moment);
            }

            @Override
            public String toString() {
                return "drop=" + moment;
            }
        }

        /** A crash of the node's process. */
        record Crash(Moment moment) implements Happening {
            /** Rejects null. */
            public Crash {
                Objects.requireNonNull(moment, "moment");
            }

            @Override
            public RequestFault plan(When when) {
                return when.crashNode(moment);
            }

            @Override
            public String toString() {
                return "crash=" + moment;
            }
        }
    }

    @Override
    public String toString() {
        return ReleasedRecords.valueOf(this).toString();
    }
}
