package io.clusterjar.internal.process;

import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.internal.client.SocketConnection;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * An in-process call to {@code redis-server}, sent over a shared control connection. As on an embedded node, it must
 * leave no connection state behind, and blocking commands return immediately.
 */
final class ControlRequest {
    private static final Set<String> NEEDS_OWN_CONNECTION = Set.of(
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
    private static final Set<String> BLOCKING = Set.of(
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
    private static final Set<String> CHANGES_CONNECTION =
            Set.of("select", "auth", "hello", "reset", "quit", "readwrite");

    private static final byte[] MULTI = RespWriter.request("MULTI");
    private static final byte[] EXEC = RespWriter.request("EXEC");
    /** The array header before the single reply of a transaction. */
    private static final int PREFIX_BYTES = "*1\r\n".length();

    private final byte[] request;
    private final String name;

    ControlRequest(Args args) {
        request = RespWriter.request(args.toArray());
        String command = args.text(0).toLowerCase(Locale.ROOT);
        name = command.equals("client") && args.count() > 1
                ? command + "|" + args.text(1).toLowerCase(Locale.ROOT)
                : command;
    }

    /** Returns the RESP reply, which is an error for a command that needs its own connection. */
    byte[] send(SocketConnection server) throws IOException {
        if (NEEDS_OWN_CONNECTION.contains(name)) {
            return Bytes.latin1("-ERR '" + name + "' requires a persistent connection\r\n");
        }
        if (!BLOCKING.contains(name)) {
            server.sendEncoded(List.of(request));
            return server.receiveEncoded();
        }
        server.sendEncoded(List.of(MULTI, request, EXEC));
        server.receiveEncoded();
        byte[] queued = server.receiveEncoded();
        byte[] all = server.receiveEncoded();
        if (queued[0] == '-') {
            return queued;
        }
        return all[0] == '*' ? Arrays.copyOfRange(all, PREFIX_BYTES, all.length) : all;
    }

    boolean changesConnection() {
        return CHANGES_CONNECTION.contains(name);
    }
}
