package io.clusterjar.samples.bench;

import io.clusterjar.EmbeddedRedis;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.function.IntFunction;

/**
 * Compares the bytes per key or element with {@code used_memory} of redis-server. For the embedded node it measures
 * heap growth after garbage collection, which is accurate to a few bytes per element.
 *
 * <p>{@code java -cp samples/target/clusterjar-samples.jar io.clusterjar.samples.bench.MemoryBesideRedis}
 */
public final class MemoryBesideRedis {
    private static final int MILLION = 1_000_000;
    private static final int FIELDS = 10;
    private static final int PIPELINE = 500;

    private MemoryBesideRedis() {}

    /** A data set, built by requests that each add one key or element. */
    private enum Data {
        STRINGS("1 M strings, keys of 16, values of 20 bytes", MILLION, i -> encode("SET", key(i), value(i))),
        COUNTERS("1 M counters, keys of 16 bytes", MILLION, i -> encode("SET", key(i), "" + (MILLION + i))),
        EXPIRING("1 M strings with a TTL", MILLION, i -> encode("SET", key(i), value(i), "EX", "100000")),
        HASH(
                "a hash of 1 M fields, 13 and 10 bytes",
                MILLION,
                i -> encode("HSET", "h", "field:" + digits(i), digits(i) + "abc")),
        SMALL_HASHES("100 k hashes of 10 fields, 7 and 7 bytes", MILLION / FIELDS, MemoryBesideRedis::smallHash),
        SET("a set of 1 M members of 14 bytes", MILLION, i -> encode("SADD", "s", "member:" + digits(i))),
        SORTED_SET(
                "a sorted set of 1 M members of 14 bytes",
                MILLION,
                i -> encode("ZADD", "z", "" + i * 7919 % MILLION, "member:" + digits(i))),
        LIST("a list of 1 M elements of 20 bytes", MILLION, i -> encode("RPUSH", "l", value(i))),
        STREAM(
                "a stream of 1 M entries of 2 fields",
                MILLION,
                i -> encode("XADD", "x", "*", "sensor", digits(i), "value", "20.5"));

        private final String title;
        private final int count;
        private final IntFunction<String> request;

        Data(String title, int count, IntFunction<String> request) {
            this.title = title;
            this.count = count;
            this.request = request;
        }
    }

    /** Prints the results. Takes a minute. */
    public static void main(String[] args) throws IOException, InterruptedException {
        boolean installed = RedisProcesses.isInstalled();
        System.out.printf(
                Locale.ROOT, "%-44s %12s %14s %8s%n", "bytes per item", "clusterjar", "redis-server", "ratio");
        for (Data data : args.length == 0 ? Data.values() : new Data[] {Data.valueOf(args[0])}) {
            double embedded = embeddedBytes(data) / data.count;
            double reference = installed ? redisServerBytes(data) / data.count : Double.NaN;
            System.out.printf(
                    Locale.ROOT, "%-44s %12.1f %14.1f %8.2f%n", data.title, embedded, reference, embedded / reference);
        }
    }

    private static double embeddedBytes(Data data) throws IOException, InterruptedException {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().name("memory").start()) {
            long before = UsedHeap.usedBytes();
            load(redis.port(), data);
            return UsedHeap.usedBytes() - before;
        }
    }

    private static double redisServerBytes(Data data) throws IOException, InterruptedException {
        try (RedisProcesses redis = new RedisProcesses()) {
            int port = redis.start(false);
            redis.awaitPongs();
            long before = usedMemory(port);
            load(port, data);
            return usedMemory(port) - before;
        }
    }

    private static long usedMemory(int port) throws IOException, InterruptedException {
        String info = RedisProcesses.run("redis-cli", "-p", "" + port, "INFO", "memory");
        int at = info.indexOf("used_memory:") + "used_memory:".length();
        return Long.parseLong(info.substring(at, info.indexOf('\n', at)).strip());
    }

    private static void load(int port, Data data) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
                OutputStream out = new BufferedOutputStream(socket.getOutputStream(), 1 << 16);
                InputStream in = new BufferedInputStream(socket.getInputStream(), 1 << 16)) {
            for (int i = 0; i < data.count; i += PIPELINE) {
                for (int n = i; n < i + PIPELINE; n++) {
                    out.write(data.request.apply(n).getBytes(StandardCharsets.ISO_8859_1));
                }
                out.flush();
                for (int n = 0; n < PIPELINE; n++) {
                    skipReply(in, data);
                }
            }
        }
    }

    private static void skipReply(InputStream in, Data data) throws IOException {
        int type = in.read();
        int length = 0;
        for (int b = in.read(); b != '\n'; b = in.read()) {
            if (b < 0) {
                throw new IOException("Connection closed while loading " + data);
            }
            length = b >= '0' && b <= '9' ? length * 10 + b - '0' : length;
        }
        if (type == '$') {
            in.skipNBytes(length + 2L);
        } else if (type == '-') {
            throw new IOException("Error reply while loading " + data);
        }
    }

    private static String smallHash(int i) {
        String[] args = new String[2 + 2 * FIELDS];
        args[0] = "HSET";
        args[1] = key(i);
        for (int n = 0; n < FIELDS; n++) {
            args[2 + 2 * n] = "field:" + n;
            args[3 + 2 * n] = "value:" + n;
        }
        return encode(args);
    }

    private static String encode(String... args) {
        StringBuilder request = new StringBuilder("*").append(args.length).append("\r\n");
        for (String arg : args) {
            request.append('$').append(arg.length()).append("\r\n").append(arg).append("\r\n");
        }
        return request.toString();
    }

    private static String key(int i) {
        return "key:00000" + digits(i);
    }

    private static String value(int i) {
        return "value:" + digits(i) + "abcdefg";
    }

    private static String digits(int i) {
        return String.format(Locale.ROOT, "%07d", i);
    }
}
