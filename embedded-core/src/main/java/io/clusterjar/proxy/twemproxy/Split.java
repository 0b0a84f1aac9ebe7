package io.clusterjar.proxy.twemproxy;

import io.clusterjar.protocol.Args;
import io.clusterjar.protocol.ProtocolError;
import io.clusterjar.protocol.ReplyScanner;
import io.clusterjar.protocol.RespWriter;
import io.clusterjar.proxy.Loss;
import io.clusterjar.proxy.Pending;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A multi-key request that is split by server, with the replies merged. If one part fails, the client gets only that
 * error, even if other parts have been executed.
 */
final class Split {
    private final Exchange whole;
    private final Shape shape;
    /** For {@code MGET}, the encoded value of each key. */
    private final byte[][] values;

    /** The failure of each server, or null. */
    private final @Nullable Loss[] losses;

    private long sum;
    private int missing;

    private Split(Exchange whole, Shape shape, int keys, int servers) {
        this.whole = whole;
        this.shape = shape;
        values = new byte[shape == Shape.MGET ? keys : 0][];
        losses = new Loss[servers];
    }

    /** Sends the parts to their servers. {@code parent} receives the merged reply. */
    static void send(Pool pool, Exchange whole, Shape shape, Args args) {
        int step = shape.wordsOfPart();
        int keys = (args.count() - 1) / step;
        int[] servers = new int[keys];
        int[] counts = new int[pool.size()];
        Split split = new Split(whole, shape, keys, counts.length);
        for (int key = 0; key < keys; key++) {
            int word = 1 + key * step;
            servers[key] = pool.serverOf(args.buffer(), args.offset(word), args.length(word));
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
            int[] own = new int[counts[server]];
            int found = 0;
            out.truncate(0);
            out.array(1 + (long) own.length * step);
            out.bulk(name.getBytes(StandardCharsets.ISO_8859_1));
            for (int key = 0; key < keys; key++) {
                if (servers[key] == server) {
                    own[found++] = key;
                    for (int word = 1 + key * step, end = word + step; word < end; word++) {
                        out.bulk(args.buffer(), args.offset(word), args.length(word));
                    }
                }
            }
            Part part = split.new Part(server, own);
            int first = 1 + own[0] * step;
            pool.forward(part, args.buffer(), args.offset(first), args.length(first), out.buffer(), 0, out.length());
        }
    }

    private void settled() {
        if (--missing > 0) {
            return;
        }
        Loss loss = loss();
        if (loss != null) {
            whole.client.fail(whole, loss);
            return;
        }
        RespWriter out = new RespWriter();
        switch (shape) {
            case MGET -> {
                out.array(values.length);
                for (byte[] value : values) {
                    out.raw(value, 0, value.length);
                }
            }
            case MSET -> out.raw("+OK\r\n");
            default -> out.integer(sum);
        }
        whole.client.answer(whole, out.buffer(), 0, out.length());
    }

    /** Returns the first failure, preferring any other reason to a clean close, or null. */
    private @Nullable Loss loss() {
        Loss found = null;
        for (Loss loss : losses) {
            if (loss != null && (found == null || found == Loss.CLOSED)) {
                found = loss;
            }
        }
        return found;
    }

    /** The request to one server. */
    private final class Part extends Pending {
        private final int server;
        /** Indexes of this part's keys in the original request. */
        private final int[] keys;

        Part(int server, int[] keys) {
            this.server = server;
            this.keys = keys;
        }

        @Override
        public void onReply(byte[] buffer, int offset, int length) {
            if (!take(buffer, offset, length)) {
                losses[server] = Loss.NONSENSE;
            }
            settled();
        }

        private boolean take(byte[] buffer, int offset, int length) {
            char type = (char) buffer[offset];
            if (shape == Shape.MSET) {
                return type == '+';
            }
            if (shape == Shape.COUNTED) {
                sum += type == ':' ? number(buffer, offset + 1) : 0;
                return type == ':';
            }
            return type == '*' && takeValues(buffer, offset, length);
        }

        private boolean takeValues(byte[] buffer, int offset, int length) {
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
            } catch (ProtocolError e) {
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
        public void onLost(Loss reason) {
            losses[server] = reason;
            whole.isLast |= shape == Shape.MGET; // twemproxy cannot merge the replies and disconnects the client
            settled();
        }
    }
}
