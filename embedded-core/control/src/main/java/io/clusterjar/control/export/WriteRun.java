package io.clusterjar.control.export;

import io.clusterjar.ClientView;
import io.clusterjar.ClusterNode;
import io.clusterjar.control.session.Code;
import io.clusterjar.control.session.TopologyStrategy;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Consecutive writes of the built-in writer with the same node and outcome.
 *
 * @param prefix the key without its number
 * @param first the number of the first key
 * @param node the node that got the writes, or null if they were not sent
 * @param detail the reply, or why there was none
 */
public record WriteRun(
        ClientView client,
        String prefix,
        int first,
        int count,
        Outcome outcome,
        @Nullable ClusterNode node,
        String detail) {
    private static final String HELPER = """
            /** Writes through a client view, starting at a node. Returns the number of acknowledged writes. */
            private static int write($ client, $ node, String prefix, int first, int count) {
                int acknowledged = 0;
                var address = $.from(client.addressOf(node));
                try (var jedis = $.create(address)) {
                    while (acknowledged < count) {
                        jedis.set(prefix + (first + acknowledged), client.name());
                        acknowledged++;
                    }
                } catch ($ e) {
                    client.deployment().timeline().client(client.name()).note("write failed: " + e.getMessage());
                }
                return acknowledged;
            }
            """;

    /** What the client knows about a write. */
    public enum Outcome {
        ACKNOWLEDGED,
        /** The node replied with an error. */
        REFUSED,
        /** Not answered, or not even sent. */
        UNKNOWN
    }

    /** Returns true if {@code next} continues this run. */
    public boolean isContinuedBy(WriteRun next) {
        return client.name().equals(next.client.name())
                && prefix.equals(next.prefix)
                && first + count == next.first
                && outcome == next.outcome
                && node == next.node;
    }

    /** Returns this run with the writes of {@code next}. */
    public WriteRun plus(WriteRun next) {
        return new WriteRun(client, prefix, first, count + next.count, outcome, node, next.detail);
    }

    /** Returns the Java statement that repeats the writes, or a comment if they were not sent. */
    public Code java() {
        return node == null
                ? Code.comment(client.name() + " does not send " + writes() + ": " + detail)
                : statement(call(node));
    }

    /** Returns the statement that repeats writes that were sent, and asserts how many are acknowledged. */
    Code assertion() {
        return statement(Expectations.assertion(
                "assertEquals", outcome == Outcome.ACKNOWLEDGED ? count : 0, call(Objects.requireNonNull(node))));
    }

    private Code statement(Code call) {
        return outcome == Outcome.ACKNOWLEDGED ? call.plus(";") : call.plus("; $", Code.comment("recorded: " + detail));
    }

    private Code call(ClusterNode target) {
        String jedis = "redis.clients.jedis.";
        Code source = Code.of(
                HELPER,
                ClientView.class,
                ClusterNode.class,
                new Code.Type(jedis + "HostAndPort"),
                new Code.Type(jedis
                        + (TopologyStrategy.of(client.deployment()).hasSlots() ? "RedisClusterClient" : "RedisClient")),
                new Code.Type(jedis + "exceptions.JedisException"));
        return Code.of("$($)", new Code.Helper("write", source), List.of(client, target, prefix, first, count));
    }

    /** Returns the count with its noun. */
    public String writes() {
        return count + (count == 1 ? " write" : " writes");
    }
}
