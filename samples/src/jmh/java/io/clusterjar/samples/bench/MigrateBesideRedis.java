package io.clusterjar.samples.bench;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Compares the rate at which {@code MIGRATE} moves a million keys with redis-server. Half of the keys are strings; the
 * others are small hashes, lists, sets, sorted sets and streams. Each node is a separate process.
 *
 * <p>{@code java -cp samples/target/clusterjar-samples.jar io.clusterjar.samples.bench.MigrateBesideRedis [keys]}
 */
public final class MigrateBesideRedis {
    private static final int KEYS = 1_000_000;
    private static final int PIPELINE = 500;
    /** The default batch size of redis-cli, and a larger one. */
    private static final int[] BATCH_SIZES = {10, 100};

    private static final int KINDS = 10;

    private MigrateBesideRedis() {}

    /** Prints the results. Takes one to two minutes. */
    public static void main(String[] args) throws IOException, InterruptedException {
        if (!RedisProcesses.isInstalled()) {
            return;
        }
        int keys = args.length > 0 ? Integer.parseInt(args[0]) : KEYS;
        System.out.printf(Locale.ROOT, "%-24s%14s%16s%n", "keys/s", "clusterjar", "redis-server");
        for (int batchSize : BATCH_SIZES) {
            System.out.printf(
                    Locale.ROOT,
                    "%-24s%14.0f%16.0f%n",
                    batchSize + " keys per command",
                    rate(true, keys, batchSize),
                    rate(false, keys, batchSize));
        }
    }

    private static double rate(boolean embedded, int keys, int batchSize) throws IOException, InterruptedException {
        try (RedisProcesses nodes = new RedisProcesses()) {
            int source = embedded ? nodes.startEmbedded() : nodes.start("redis-server");
            int target = embedded ? nodes.startEmbedded() : nodes.start("redis-server");
            nodes.awaitPongs();
            try (Connection from = new Connection(source);
                    Connection to = new Connection(target)) {
                fill(from, keys);
                long beginNs = System.nanoTime();
                for (int first = 0; first < keys; first += batchSize) {
                    List<String> args = new ArrayList<>(
                            List.of("MIGRATE", "127.0.0.1", Integer.toString(target), "", "0", "60000", "KEYS"));
                    for (int key = first; key < Math.min(keys, first + batchSize); key++) {
                        args.add("key:" + key);
                    }
                    from.send(args.toArray(String[]::new));
                    from.expect("+OK");
                }
                double seconds = (System.nanoTime() - beginNs) / 1e9;
                to.send("DBSIZE");
                to.expect(":" + keys);
                return keys / seconds;
            }
        }
    }

    private static void fill(Connection node, int keys) throws IOException {
        for (int first = 0; first < keys; first += PIPELINE) {
            int last = Math.min(keys, first + PIPELINE);
            for (int key = first; key < last; key++) {
                node.write(creation("key:" + key, key % KINDS, "value:" + key));
            }
            for (int key = first; key < last; key++) {
                node.read();
            }
        }
    }

    private static String[] creation(String key, int kind, String value) {
        return switch (kind) {
            case 0 -> new String[] {"HSET", key, "name", value, "count", "7", "state", "open"};
            case 1 -> new String[] {"RPUSH", key, value, "second", "3"};
            case 2 -> new String[] {"SADD", key, value, "second", "third"};
            case 3 -> new String[] {"ZADD", key, "1", value, "2.5", "second"};
            case 4 -> new String[] {"XADD", key, "*", "name", value};
            default -> new String[] {"SET", key, value};
        };
    }

    /** A minimal RESP2 client for single-line replies and short bulk strings. */
    private static final class Connection implements AutoCloseable {
        private final Socket socket;
        private final OutputStream out;
        private final InputStream in;

        Connection(int port) throws IOException {
            socket = new Socket(InetAddress.getLoopbackAddress(), port);
            socket.setTcpNoDelay(true);
            out = new BufferedOutputStream(socket.getOutputStream(), 1 << 16);
            in = new BufferedInputStream(socket.getInputStream(), 1 << 16);
        }

        void write(String... args) throws IOException {
            StringBuilder request = new StringBuilder("*" + args.length + "\r\n");
            for (String arg : args) {
                request.append('$').append(arg.length()).append("\r\n");
                request.append(arg).append("\r\n");
            }
            out.write(request.toString().getBytes(StandardCharsets.ISO_8859_1));
        }

        void send(String... args) throws IOException {
            write(args);
            out.flush();
        }

        String read() throws IOException {
            out.flush();
            String line = line();
            if (line.startsWith("-")) {
                throw new IOException(line);
            }
            return line.startsWith("$") ? line() : line;
        }

        void expect(String expected) throws IOException {
            String reply = read();
            if (!reply.equals(expected)) {
                throw new IOException("reply=" + reply + ", expected " + expected);
            }
        }

        private String line() throws IOException {
            StringBuilder line = new StringBuilder();
            for (int b = in.read(); b != '\n'; b = in.read()) {
                if (b < 0) {
                    throw new IOException("closed");
                }
                line.append((char) b);
            }
            return line.toString().strip();
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
