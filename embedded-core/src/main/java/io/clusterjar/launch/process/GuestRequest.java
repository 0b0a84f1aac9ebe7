package io.clusterjar.launch.process;

import io.clusterjar.base.Bytes;
import io.clusterjar.protocol.Args;
import io.clusterjar.protocol.RespWriter;
import java.io.IOException;
import java.util.Arrays;
import java.util.Locale;
import java.util.Set;

/**
 * A request of somebody who stands beside a real server, over a connection that others use after him: as with a node of
 * ours nothing of it may stay, and what would wait answers at once.
 */
final class GuestRequest {
    private static final Set<String> LASTING = Set.of(
            "multi",
            "exec",
            "discard",
            "watch",
            "asking",
            "monitor",
            "sync",
            "psync",
            "replconf",
            "subscribe",
            "unsubscribe",
            "psubscribe",
            "punsubscribe",
            "ssubscribe",
            "sunsubscribe",
            "client|reply",
            "client|tracking");
    private static final Set<String> WAITING = Set.of(
            "blpop",
            "brpop",
            "brpoplpush",
            "blmove",
            "blmpop",
            "bzpopmin",
            "bzpopmax",
            "bzmpop",
            "xread",
            "xreadgroup",
            "wait",
            "waitaof");
    /** They leave the connection other than it was: nobody else gets it. */
    private static final Set<String> SPOILING = Set.of("select", "auth", "hello", "reset", "quit", "readwrite");

    private static final byte[] MULTI = RespWriter.request("MULTI");
    private static final byte[] EXEC = RespWriter.request("EXEC");
    /** Before the one reply that a transaction has. */
    private static final int PREFIX_BYTES = "*1\r\n".length();

    private final byte[] request;
    private final String name;

    GuestRequest(Args words) {
        request = RespWriter.request(words.toArray());
        String command = words.text(0).toLowerCase(Locale.ROOT);
        name = command.equals("client") && words.count() > 1
                ? command + "|" + words.text(1).toLowerCase(Locale.ROOT)
                : command;
    }

    /** Its reply as bytes, an error when it is refused. */
    byte[] send(Control server) throws IOException {
        if (LASTING.contains(name)) {
            return Bytes.latin1("-ERR '" + name + "' requires a persistent connection\r\n");
        }
        if (!WAITING.contains(name)) {
            return server.ask(new byte[][] {request})[0];
        }
        byte[][] replies = server.ask(new byte[][] {MULTI, request, EXEC});
        if (replies[1][0] == '-') {
            return replies[1];
        }
        byte[] all = replies[2];
        return all[0] == '*' ? Arrays.copyOfRange(all, PREFIX_BYTES, all.length) : all;
    }

    /** Whether the connection is of no use for others after it. */
    boolean spoils() {
        return SPOILING.contains(name);
    }
}
