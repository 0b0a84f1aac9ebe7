package io.clusterjar.engine.proxy.twemproxy;

import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.protocol.ReplyScanner;
import io.clusterjar.engine.protocol.RespProtocolException;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.proxy.DisconnectReason;
import io.clusterjar.engine.proxy.UpstreamRequest;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A multi-key request that is split by server, with the replies merged. If one part fails, the client gets only that
 * error, even if other parts have been executed.
 */
final class SplitRequest {
    private final TwemproxyRequest parent;
    private final TwemproxyCommandKind kind;
    /** For {@code MGET}, the encoded value of each key. */
    private final byte[][] values;

    /** The failure of each server, or null. */
    private final @Nullable DisconnectReason[] failures;

    private long sum;
    private int missing;

    private SplitRequest(TwemproxyRequest parent, TwemproxyCommandKind kind, int keys, int servers) {
        this.parent = parent;
        this.kind = kind;
        values = new byte[kind == TwemproxyCommandKind.MGET ? keys : 0][];
        failures = new DisconnectReason[servers];
    }

    /** Sends the parts to their servers. {@code parent} receives the merged reply. */
    static void send(TwemproxyPool pool, TwemproxyRequest parent, TwemproxyCommandKind kind, Args args) {
        int step = kind.argsPerKey();
        int keys = (args.count() - 1) / step;
        int[] servers = new int[keys];
        int[] counts = new int[pool.size()];
        SplitRequest split = new SplitRequest(parent, kind, keys, counts.length);
        for (int key = 0; key < keys; key++) {
            int arg = 1 + key * step;
            servers[key] = pool.serverOf(args.buffer(), args.offset(arg), args.length(arg));
            if (counts[servers[key]]++ == 0) {
                split.missing++;
            }
        }
        String name = args.text(0).toLowerCase(Locale.ROOT);
        RespWriter out = new RespWriter();
        for (int server = 0; server < counts.length; server++) {
            if (counts[server] == 0) {
                continue;
            }
            int[] keyIndexes = new int[counts[server]];
            int found = 0;
            out.truncate(0);
            out.array(1 + (long) keyIndexes.length * step);
            out.bulk(name.getBytes(StandardCharsets.ISO_8859_1));
            for (int key = 0; key < keys; key++) {
                if (servers[key] == server) {
                    keyIndexes[found++] = key;
                    for (int arg = 1 + key * step, end = arg + step; arg < end; arg++) {
                        out.bulk(args.buffer(), args.offset(arg), args.length(arg));
                    }
                }
            }
            Part part = split.new Part(server, keyIndexes);
            int first = 1 + keyIndexes[0] * step;
            pool.forward(part, args.buffer(), args.offset(first), args.length(first), out.buffer(), 0, out.length());
        }
    }

    private void onPartDone() {
        if (--missing > 0) {
            return;
        }
        DisconnectReason reason = failure();
        if (reason != null) {
            parent.client.fail(parent, reason);
            return;
        }
        RespWriter out = new RespWriter();
        switch (kind) {
            case MGET -> {
                out.array(values.length);
                for (byte[] value : values) {
                    out.raw(value, 0, value.length);
                }
            }
            case MSET -> out.raw("+OK\r\n");
            default -> out.integer(sum);
        }
        parent.client.complete(parent, out.buffer(), 0, out.length());
    }

    /** Returns the first failure, preferring any other reason to a clean close, or null. */
    private @Nullable DisconnectReason failure() {
        DisconnectReason found = null;
        for (DisconnectReason reason : failures) {
            if (reason != null && (found == null || found == DisconnectReason.CLOSED)) {
                found = reason;
            }
        }
        return found;
    }

    /** The request to one server. */
    private final class Part extends UpstreamRequest {
        private final int server;
        /** Indexes of this part's keys in the original request. */
        private final int[] keys;

        Part(int server, int[] keys) {
            this.server = server;
            this.keys = keys;
        }

        @Override
        public void onReply(byte[] buffer, int offset, int length) {
            if (!merge(buffer, offset, length)) {
                failures[server] = DisconnectReason.PROTOCOL_ERROR;
            }
            onPartDone();
        }

        private boolean merge(byte[] buffer, int offset, int length) {
            char type = (char) buffer[offset];
            if (kind == TwemproxyCommandKind.MSET) {
                return type == '+';
            }
            if (kind == TwemproxyCommandKind.COUNTED) {
                sum += type == ':' ? number(buffer, offset + 1) : 0;
                return type == ':';
            }
            return type == '*' && mergeValues(buffer, offset, length);
        }

        private boolean mergeValues(byte[] buffer, int offset, int length) {
            int head = offset;
            while (buffer[head] != '\n') {
                head++;
            }
            head++;
            try {
                byte[][] found = ReplyScanner.split(buffer, head, offset + length - head, keys.length);
                for (int i = 0; i < found.length; i++) {
                    values[keys[i]] = found[i];
                }
                return true;
            } catch (RespProtocolException _) {
                return false;
            }
        }

        private static long number(byte[] buffer, int at) {
            long value = 0;
            for (int i = at; buffer[i] != '\r'; i++) {
                value = value * 10 + buffer[i] - '0';
            }
            return value;
        }

        @Override
        public void onDisconnect(DisconnectReason reason) {
            failures[server] = reason;
            parent.closeAfterReply |=
                    kind == TwemproxyCommandKind.MGET; // twemproxy cannot merge the replies and disconnects the client
            onPartDone();
        }
    }
}
