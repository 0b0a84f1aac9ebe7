package io.clusterjar.edge.internal.cluster;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.site.AdminGuard;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.internal.client.SocketConnection;
import io.clusterjar.runtime.os.NameResolver;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/** The connections and the clock with which one machine reaches all nodes. Used by one thread at a time. */
interface NodeAccess extends AutoCloseable {
    /** The longest wait for a reply to a command that does not block. */
    Duration REPLY_TIMEOUT = Duration.ofSeconds(2);

    /** Sends a command, and returns its reply, which can be an error. */
    Reply call(Address node, Duration timeout, byte[]... command) throws IOException;

    /** Sends a command of text arguments, and throws for an error reply. */
    default Reply require(Address node, String... command) throws IOException {
        return SocketConnection.require(command[0], call(node, REPLY_TIMEOUT, utf8(List.of(command))));
    }

    /** Sends the command of a step, which a site may refuse to other clients, and throws for an error reply. */
    default void perform(Step step) throws IOException {
        Address node = step.node().address();
        call(node, REPLY_TIMEOUT, utf8(AdminGuard.DRIVE)); // a real server rejects this request, and does not need it
        require(node, step.command().toArray(String[]::new));
    }

    static byte[][] utf8(List<String> words) {
        return words.stream().map(word -> word.getBytes(StandardCharsets.UTF_8)).toArray(byte[][]::new);
    }

    /** Returns what is known about a host name or an IP address, without waiting for a name server. */
    NameResolver.Answer resolve(String host);

    /**
     * Returns the addresses of each host, or none if it does not resolve. Waits at most {@code limitMs} in total for
     * look-ups, and then uses the last good answers.
     */
    default List<List<String>> resolve(List<String> hosts, long limitMs) throws InterruptedException {
        long endMs = nowMs() + limitMs;
        while (true) {
            List<NameResolver.Answer> answers =
                    hosts.stream().map(this::resolve).toList();
            if (answers.stream().noneMatch(NameResolver.Answer::isPending) || nowMs() >= endMs) {
                return answers.stream().map(NameResolver.Answer::addresses).toList();
            }
            sleep(NameResolver.POLL_MS);
        }
    }

    /** Closes the connections that have had no call for {@code idleMs}. A later call opens a new one. */
    default void closeIdle(long idleMs) {}

    /** Returns a monotonic time. */
    long nowMs();

    void sleep(long durationMs) throws InterruptedException;

    @Override
    void close();
}
