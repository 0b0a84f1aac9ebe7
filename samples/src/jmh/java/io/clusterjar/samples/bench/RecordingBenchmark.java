package io.clusterjar.samples.bench;

import io.clusterjar.EmbeddedRedis;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;

/**
 * Measures throughput over TCP with request recording off and on. The two servers take turns, so that both see the same
 * load on the machine. The argument is the number of rounds, 200 by default.
 */
public final class RecordingBenchmark {
    private static final String PAIR =
            "*3\r\n$3\r\nSET\r\n$9\r\nkey:%1$05d\r\n$5\r\nvalue\r\n*2\r\n$3\r\nGET\r\n$9\r\nkey:%1$05d\r\n";
    private static final long ROUND_NS = 20_000_000;

    private RecordingBenchmark() {}

    public static void main(String[] args) throws IOException {
        int rounds = args.length == 0 ? 200 : Integer.parseInt(args[0]);
        try (EmbeddedRedis off = EmbeddedRedis.builder().start();
                EmbeddedRedis on = EmbeddedRedis.builder().recordRequests(true).start()) {
            for (int pairs : new int[] {1, 8, 128}) {
                double[] without = new double[rounds];
                double[] with = new double[rounds];
                for (int i = 0; i < rounds; i++) {
                    without[i] = requestsPerSecond(off, pairs);
                    with[i] = requestsPerSecond(on, pairs);
                }
                System.out.printf(
                        Locale.ROOT,
                        "pipeline %3d: off %,.0f/s, on %,.0f/s, cost %.1f%%%n",
                        2 * pairs,
                        median(without),
                        median(with),
                        100 * (1 - median(with) / median(without)));
            }
        }
    }

    /** Sends batches of SET and GET for one round. */
    private static double requestsPerSecond(EmbeddedRedis redis, int pairs) throws IOException {
        StringBuilder batch = new StringBuilder();
        for (int i = 0; i < pairs; i++) {
            batch.append(String.format(Locale.ROOT, PAIR, i));
        }
        byte[] requests = batch.toString().getBytes(StandardCharsets.US_ASCII);
        byte[] replies = new byte[pairs * "+OK\r\n$5\r\nvalue\r\n".length()];
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), redis.port())) {
            socket.setTcpNoDelay(true);
            long startNs = System.nanoTime();
            long count = 0;
            do {
                socket.getOutputStream().write(requests);
                if (socket.getInputStream().readNBytes(replies, 0, replies.length) < replies.length) {
                    throw new IOException("The server closed the connection");
                }
                count += 2L * pairs;
            } while (System.nanoTime() - startNs < ROUND_NS);
            return count * 1e9 / (System.nanoTime() - startNs);
        }
    }

    private static double median(double[] values) {
        Arrays.sort(values);
        return values[values.length / 2];
    }
}
