package io.clusterjar.control.export;

import io.clusterjar.ClientView;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.control.session.Quoting;
import io.clusterjar.control.session.Session;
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
            private static int write(ClientView client, ClusterNode node, String prefix, int first, int count) {
                int acknowledged = 0;
                HostAndPort address = HostAndPort.from(client.addressOf(node));
                try (var jedis = CLIENT.create(address)) {
                    while (acknowledged < count) {
                        jedis.set(prefix + (first + acknowledged), client.name());
                        acknowledged++;
                    }
                } catch (JedisException e) {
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
    public String java(Session session) {
        if (node == null) {
            return JavaSource.comment(client.name() + " does not send " + writes() + ": " + detail);
        }
        return call(session) + ";" + remark();
    }

    /** Returns the statement that repeats writes that were sent, and asserts how many are acknowledged. */
    String assertion(Session session) {
        return "assertEquals(" + (outcome == Outcome.ACKNOWLEDGED ? count : 0) + ", " + call(session) + ");" + remark();
    }

    private String call(Session session) {
        return "write(" + session.java(client) + ", " + session.java(Objects.requireNonNull(node)) + ", "
                + Quoting.java(prefix) + ", " + first + ", " + count + ")";
    }

    private String remark() {
        return outcome == Outcome.ACKNOWLEDGED ? "" : " " + JavaSource.comment("recorded: " + detail);
    }

    /** Returns the count with its noun. */
    public String writes() {
        return count + (count == 1 ? " write" : " writes");
    }

    /** Returns the source of the method that {@link #java} calls. */
    public static String helper(Session session) {
        return HELPER.replace("CLIENT", clientClass(session));
    }

    /** Returns the classes that {@link #helper} needs. */
    public static List<String> imports(Session session) {
        return List.of(
                "io.clusterjar.ClientView",
                "io.clusterjar.ClusterNode",
                "redis.clients.jedis.HostAndPort",
                "redis.clients.jedis." + clientClass(session),
                "redis.clients.jedis.exceptions.JedisException");
    }

    private static String clientClass(Session session) {
        return session.deployment() instanceof EmbeddedCluster ? "RedisClusterClient" : "RedisClient";
    }
}
