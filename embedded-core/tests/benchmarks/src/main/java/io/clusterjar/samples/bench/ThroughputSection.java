package io.clusterjar.samples.bench;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.ProxyNode;
import io.clusterjar.Twemproxy;
import io.clusterjar.samples.bench.BenchmarkOptions.Sizes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import redis.clients.jedis.Jedis;

/** Measures requests per second relative to a reference: Redis, nutcracker, or a node without request recording. */
final class ThroughputSection {
    private static final int PIPELINE = 16;
    private static final int WARM_UPS = 3;
    /** Each turn begins with a handshake for each connection, which would take half of a turn of the usual length. */
    private static final int TLS_TURN_FACTOR = 10;

    private static final String TLS_SET = "`SET` over TLS";
    private static final List<String> TESTS = List.of("set", "get", "incr", "mset", "lpush", "sadd", "hset", "zadd");
    private static final String LOCK = """
            redis.call('set', KEYS[1], ARGV[1], 'PX', 30000)
            if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) else return 0 end""";
    private static final String TOKEN_BUCKET = """
            local bucket = redis.call('hmget', KEYS[1], 'tokens', 'at')
            local now = tonumber(ARGV[1])
            local tokens = tonumber(bucket[1]) or 100
            local at = tonumber(bucket[2]) or now
            tokens = math.min(100, tokens + math.max(0, now - at) * 10)
            local allowed = 0
            if tokens >= 1 then tokens = tokens - 1 allowed = 1 end
            redis.call('hset', KEYS[1], 'tokens', tokens, 'at', now)
            redis.call('expire', KEYS[1], 60)
            return {allowed, tokens}""";

    private final Sizes sizes;
    private final List<List<String>> rows = new ArrayList<>();
    private final Map<String, Result> unpipelined = new HashMap<>();

    /** The ports of the measured server and of its reference. */
    private record Pair(int port, int referencePort, String reference) {}

    /** The median requests per second of the measured server, and the median ratio to its reference. */
    private record Result(double rate, double ratio) {}

    ThroughputSection(Sizes sizes) {
        this.sizes = sizes;
    }

    void write(Report report) throws IOException, InterruptedException {
        report.heading("Throughput");
        report.method("""
                Requests per second of `redis-benchmark -c 50`, relative to the reference. Higher is better. The two
                servers take turns after a warm-up, and each figure is the median ratio of %d turns. A turn includes its
                50 connects, so the turns of `SET` over TLS are %d times as long.
                """.formatted(sizes.rounds(), TLS_TURN_FACTOR));
        if (!Servers.isInstalled(RedisBenchmark.PROGRAM, report) || !Servers.isInstalled(Servers.REDIS, report)) {
            return;
        }
        rows.add(List.of("Workload", "Reference", "`-P 1`", "`-P " + PIPELINE + "`"));
        commands();
        tls();
        aof();
        if (Servers.isInstalled("nutcracker", report)) {
            proxy();
        }
        recording();
        report.table(rows);
        report.paragraph("With `-P 1`, clusterjar serves %s `SET`s per second, and %s over TLS."
                .formatted(unpipelinedRate("`SET`"), unpipelinedRate(TLS_SET)));
    }

    private String unpipelinedRate(String title) {
        return Report.rounded(Objects.requireNonNull(unpipelined.get(title)).rate());
    }

    private void commands() throws IOException, InterruptedException {
        try (EmbeddedRedis embedded = EmbeddedRedis.builder().start();
                RedisProcesses redis = new RedisProcesses()) {
            Pair pair = new Pair(embedded.port(), redis.start(Servers.REDIS), Servers.nameOf(Servers.REDIS));
            redis.awaitPongs();
            for (String test : TESTS) {
                compare("`" + test.toUpperCase(Locale.ROOT) + "`", pair, List.of("-t", test));
            }
            compare("`EVALSHA`: acquire and release a lock", pair, script(pair, "lock", LOCK));
            compare("`EVALSHA`: token bucket", pair, script(pair, "bucket", TOKEN_BUCKET));
        }
    }

    /** Loads a script into both servers, and returns the request that runs it. */
    private static List<String> script(Pair pair, String keyPrefix, String source) {
        try (Jedis own = RedisProcesses.connect(pair.port());
                Jedis reference = RedisProcesses.connect(pair.referencePort())) {
            reference.scriptLoad(source);
            return List.of("EVALSHA", own.scriptLoad(source), "1", keyPrefix + ":__rand_int__", "1000");
        }
    }

    private void tls() throws IOException, InterruptedException {
        try (EmbeddedRedis embedded = EmbeddedRedis.builder().tls().start();
                RedisProcesses redis = new RedisProcesses()) {
            String ca = embedded.tls().caCertificate().toString();
            String cert = embedded.tls().clientCertificate().toString();
            String key = embedded.tls().clientKey().toString();
            int port = RedisProcesses.freePort();
            redis.start(
                    Servers.REDIS,
                    "--tls-port",
                    "" + port,
                    "--tls-cert-file",
                    cert,
                    "--tls-key-file",
                    key,
                    "--tls-ca-cert-file",
                    ca);
            redis.awaitPongs();
            Pair pair = new Pair(embedded.port(), port, Servers.nameOf(Servers.REDIS));
            List<String> set = List.of("--tls", "--cacert", ca, "--cert", cert, "--key", key, "-t", "set");
            compare(TLS_SET, pair, set, TLS_TURN_FACTOR);
            Result handshakes = measure(pair, new RedisBenchmark(1, RedisBenchmark.CONNECTIONS, 1, set));
            rows.add(List.of(
                    "A mutual TLS handshake and one `SET`",
                    pair.reference(),
                    Report.format("%.2f", handshakes.ratio()),
                    ""));
        }
    }

    private void aof() throws IOException, InterruptedException {
        try (RedisProcesses servers = new RedisProcesses()) {
            Pair pair = new Pair(
                    servers.startEmbedded("--appendonly", "yes"),
                    servers.start(Servers.REDIS, "--appendonly", "yes"),
                    Servers.nameOf(Servers.REDIS));
            servers.awaitPongs();
            compare("`SET` with `appendfsync everysec`", pair, List.of("-t", "set"));
        }
    }

    private void proxy() throws IOException, InterruptedException {
        try (RedisProcesses servers = new RedisProcesses();
                EmbeddedRedis deployment = EmbeddedRedis.builder().start()) {
            String pool = "pool:\n  listen: 127.0.0.1:%d\n  redis: true\n  servers:\n"
                    + "    - 127.0.0.1:" + servers.start(Servers.REDIS) + ":1\n"
                    + "    - 127.0.0.1:" + servers.start(Servers.REDIS) + ":1\n";
            servers.awaitPongs();
            ProxyNode embedded =
                    deployment.proxy(Twemproxy.config(pool.formatted(0)).asWritten());
            int port = RedisProcesses.freePort();
            servers.startNutcracker(port, pool.formatted(port));
            servers.awaitPongs();
            compare(
                    "`SET` through twemproxy to two real servers",
                    new Pair(embedded.port(), port, "nutcracker"),
                    List.of("-t", "set"));
        }
    }

    private void recording() throws IOException, InterruptedException {
        try (EmbeddedRedis on = EmbeddedRedis.builder().recordRequests(true).start();
                EmbeddedRedis off = EmbeddedRedis.builder().start()) {
            compare(
                    "`SET` with request recording",
                    new Pair(on.port(), off.port(), "Recording off"),
                    List.of("-t", "set"));
        }
    }

    private void compare(String title, Pair pair, List<String> arguments) throws IOException, InterruptedException {
        compare(title, pair, arguments, 1);
    }

    private void compare(String title, Pair pair, List<String> arguments, int turnFactor)
            throws IOException, InterruptedException {
        int requests = turnFactor * sizes.keys() / 50;
        Result single = measure(pair, new RedisBenchmark(1, requests, sizes.keys() / 10, arguments));
        Result pipelined = measure(pair, new RedisBenchmark(PIPELINE, 5 * requests, sizes.keys() / 10, arguments));
        unpipelined.put(title, single);
        rows.add(List.of(
                title,
                pair.reference(),
                Report.format("%.2f", single.ratio()),
                Report.format("%.2f", pipelined.ratio())));
    }

    private Result measure(Pair pair, RedisBenchmark turn) throws IOException, InterruptedException {
        Samples rates = new Samples();
        Samples ratios = new Samples();
        for (int i = 0; i < WARM_UPS + sizes.rounds(); i++) {
            double rate = turn.rate(pair.port());
            rates.add(rate);
            ratios.add(rate / turn.rate(pair.referencePort()));
        }
        return new Result(rates.medianAfter(WARM_UPS), ratios.medianAfter(WARM_UPS));
    }
}
