package io.clusterjar.launch.process;

import io.clusterjar.base.Bytes;
import io.clusterjar.protocol.Args;
import io.clusterjar.protocol.RespWriter;
import java.io.IOException;
import java.util.Arrays;
import java.util.Locale;
import java.util.Set;

/**
 * An in-process call to {@code redis-server}, sent over a shared control connection. As on an embedded node, it must
 * leave no connection state behind, and blocking commands return immediately.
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
    /** Commands that change the connection state, so that it cannot be reused. */
    private static final Set<String> SPOILING = Set.of("select", "auth", "hello", "reset", "quit", "readwrite");

    private static final byte[] MULTI = RespWriter.request("MULTI");
    private static final byte[] EXEC = RespWriter.request("EXEC");
    /** The array header before the single reply of a transaction. */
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

    /** Returns the RESP reply, which is an error for a command that needs its own connection. */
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

    boolean spoils() {
        return SPOILING.contains(name);
    }
}
