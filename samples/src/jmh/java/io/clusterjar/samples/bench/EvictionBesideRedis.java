package io.clusterjar.samples.bench;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Random;

/**
 * Compares the cache hit rate under eviction with redis-server. Both servers have memory for the same number of keys
 * and get the same requests. Four in five requests go to a hot fifth of the keys, and each miss is followed by a write.
 *
 * <p>{@code java -cp samples/target/clusterjar-samples.jar io.clusterjar.samples.bench.EvictionBesideRedis}
 */
public final class EvictionBesideRedis {
    private static final int CAPACITY = 100_000;
    private static final int KEYS = 300_000;
    private static final int REQUESTS = 3_000_000;
    private static final int PIPELINE = 200;
    private static final String VALUE = "x".repeat(100);

    private EvictionBesideRedis() {}

    /** Prints the results. Takes two minutes. */
    public static void main(String[] args) throws IOException, InterruptedException {
        if (!RedisProcesses.isInstalled()) {
            return;
        }
        System.out.printf(Locale.ROOT, "%-16s%14s%16s%n", "hit rate, %", "clusterjar", "redis-server");
        for (String policy : new String[] {"allkeys-lru", "allkeys-lfu", "allkeys-random"}) {
            try (RedisProcesses embedded = new RedisProcesses();
                    RedisProcesses reference = new RedisProcesses()) {
                int own = embedded.startEmbedded();
                int other = reference.start("redis-server");
                embedded.awaitPongs();
                reference.awaitPongs();
                System.out.printf(
                        Locale.ROOT, "%-16s%14.1f%16.1f%n", policy, 100 * hits(own, policy), 100 * hits(other, policy));
            }
        }
    }

    private static double hits(int port, String policy) throws IOException, InterruptedException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
                OutputStream out = new BufferedOutputStream(socket.getOutputStream(), 1 << 16);
                InputStream in = new BufferedInputStream(socket.getInputStream(), 1 << 16)) {
            for (int i = 0; i < CAPACITY; i += PIPELINE) {
                for (int n = i; n < i + PIPELINE; n++) {
                    write(out, "SET", "key:" + n, VALUE);
                }
                out.flush();
                for (int n = 0; n < PIPELINE; n++) {
                    isFound(in);
                }
            }
            String info = RedisProcesses.run("redis-cli", "-p", "" + port, "INFO", "memory");
            int at = info.indexOf("used_memory:") + "used_memory:".length();
            String used = info.substring(at, info.indexOf('\n', at)).strip();
            RedisProcesses.run(
                    "redis-cli", "-p", "" + port, "CONFIG", "SET", "maxmemory-policy", policy, "maxmemory", used);
            return runWorkload(out, in);
        }
    }

    private static double runWorkload(OutputStream out, InputStream in) throws IOException {
        Random random = new Random(1);
        long hits = 0;
        long lookups = 0;
        int[] keys = new int[PIPELINE];
        for (int i = 0; i < REQUESTS; i += PIPELINE) {
            for (int n = 0; n < PIPELINE; n++) {
                boolean hot = random.nextInt(5) > 0;
                keys[n] = hot ? random.nextInt(KEYS / 5) * 5 : random.nextInt(KEYS);
                write(out, "GET", "key:" + keys[n]);
            }
            out.flush();
            boolean[] found = new boolean[PIPELINE];
            int missing = 0;
            for (int n = 0; n < PIPELINE; n++) {
                found[n] = isFound(in);
                missing += found[n] ? 0 : 1;
            }
            if (i >= REQUESTS / 2) {
                hits += PIPELINE - missing;
                lookups += PIPELINE;
            }
            for (int n = 0; n < PIPELINE; n++) {
                if (!found[n]) {
                    write(out, "SET", "key:" + keys[n], VALUE);
                }
            }
            out.flush();
            for (int n = 0; n < missing; n++) {
                isFound(in);
            }
        }
        return (double) hits / lookups;
    }

    private static void write(OutputStream out, String... args) throws IOException {
        StringBuilder request = new StringBuilder("*" + args.length + "\r\n");
        for (String arg : args) {
            request.append('$').append(arg.length()).append("\r\n").append(arg).append("\r\n");
        }
        out.write(request.toString().getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Reads a reply and returns true if it is not null. */
    private static boolean isFound(InputStream in) throws IOException {
        int type = in.read();
        StringBuilder line = new StringBuilder();
        for (int b = in.read(); b != '\n'; b = in.read()) {
            if (b < 0) {
                throw new IOException("closed");
            }
            line.append((char) b);
        }
        if (type == '-') {
            throw new IOException(line.toString());
        }
        int length = type == '$' ? Integer.parseInt(line.toString().strip()) : 0;
        if (type == '$' && length >= 0) {
            in.skipNBytes(length + 2L);
        }
        return length >= 0;
    }
}
