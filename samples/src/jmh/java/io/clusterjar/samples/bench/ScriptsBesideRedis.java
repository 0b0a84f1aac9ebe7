package io.clusterjar.samples.bench;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.samples.bench.RedisBenchmark.Result;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * Runs {@code EVALSHA} alternately against an embedded node and redis-server, and reports requests per second and
 * server CPU time per request. Also compares a loop with lua5.1, and times the first script of a JVM. On a busy
 * machine, rely on the ratios, which are medians of several rounds.
 *
 * <p>{@code java -cp samples/target/clusterjar-samples.jar io.clusterjar.samples.bench.ScriptsBesideRedis [scale]},
 * where {@code scale} multiplies the number of requests.
 */
public final class ScriptsBesideRedis {
    private static final int ROUNDS = 7;
    private static final int WARM_UP = 4;
    private static final int COLD_STARTS = 7;
    private static final int PIPELINE = 16;
    private static final int LUA_LOOPS = 3000;

    /** A script and its number of requests without pipelining. Pipelined runs send five times as many. */
    private enum Sample {
        /** Acquires a lock, and releases it with a compare-and-delete. */
        LOCK(
                20_000,
                "redis.call('set',KEYS[1],ARGV[1],'PX',30000) "
                        + "if redis.call('get',KEYS[1])==ARGV[1] then return redis.call('del',KEYS[1]) else return 0 end"),
        /** A token-bucket rate limiter. */
        TOKEN_BUCKET(20_000, """
                local bucket = redis.call('hmget', KEYS[1], 'tokens', 'at')
                local now = tonumber(ARGV[1])
                local tokens = tonumber(bucket[1]) or 100
                local at = tonumber(bucket[2]) or now
                tokens = math.min(100, tokens + math.max(0, now - at) * 10)
                local allowed = 0
                if tokens >= 1 then
                  tokens = tokens - 1
                  allowed = 1
                end
                redis.call('hset', KEYS[1], 'tokens', tokens, 'at', now)
                redis.call('expire', KEYS[1], 60)
                return {allowed, tokens}"""),
        /** Arithmetic and writes to a table. */
        LOOP(2_000, "local t={} local s=0 for i=1,1000 do t[i]=i*2 s=s+t[i]%7 end return s");

        final int requests;
        final String source;

        Sample(int requests, String source) {
            this.requests = requests;
            this.source = source;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    private final double scale;

    private ScriptsBesideRedis(double scale) {
        this.scale = scale;
    }

    /** Prints the results. Takes a minute. */
    public static void main(String[] args) throws IOException, InterruptedException {
        coldScript();
        if (!RedisProcesses.isInstalled()) {
            return;
        }
        ScriptsBesideRedis all = new ScriptsBesideRedis(args.length > 0 ? Double.parseDouble(args[0]) : 1);
        try (EmbeddedRedis embedded = EmbeddedRedis.builder().name("bench").start();
                RedisProcesses redis = new RedisProcesses()) {
            int redisPort = redis.start(false);
            redis.awaitPongs();
            for (int pipeline : new int[] {PIPELINE, 1}) {
                System.out.printf(
                        "%n%-28s %22s %22s %8s %8s%n",
                        RedisBenchmark.TITLE + pipeline, "clusterjar k/s (us)", "redis k/s (us)", "rate", "CPU");
                for (Sample sample : Sample.values()) {
                    all.compare(sample, pipeline, embedded.port(), redis, redisPort);
                }
            }
        }
    }

    private static void coldScript() throws IOException, InterruptedException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        double[] waits = new double[COLD_STARTS];
        for (int i = 0; i < COLD_STARTS; i++) {
            waits[i] = Double.parseDouble(
                    RedisProcesses.run(java, "-cp", System.getProperty("java.class.path"), ColdScript.class.getName())
                            .strip());
        }
        Arrays.sort(waits);
        System.out.printf(
                Locale.ROOT, "first EVAL of a cold JVM: %.0f ms, at best %.0f%n", waits[COLD_STARTS / 2], waits[0]);
    }

    private void compare(Sample sample, int pipeline, int port, RedisProcesses redis, int redisPort)
            throws IOException, InterruptedException {
        String sha = load(port, sample);
        load(redisPort, sample);
        RedisBenchmark test = new RedisBenchmark(
                sample.toString(), List.of("evalsha", sha, "1", sample + ":__rand_int__", "1000"), pipeline, (int)
                        (sample.requests * scale * (pipeline > 1 ? 5 : 1)));
        for (int i = 0; i < WARM_UP; i++) {
            test.runEmbedded(port);
        }
        List<Result> own = new ArrayList<>();
        List<Result> real = new ArrayList<>();
        for (int i = 0; i < ROUNDS; i++) {
            real.add(test.runProcess(redis, redisPort));
            own.add(test.runEmbedded(port));
        }
        System.out.printf(
                Locale.ROOT,
                "%-28s %22s %22s %8.2f %8.2f%s%n",
                sample,
                text(own),
                text(real),
                Result.ratio(own, real, Result::rate),
                Result.ratio(real, own, Result::cpuUs),
                sample == Sample.LOOP ? compareWithLua(Result.median(own, Result::cpuUs)) : "");
    }

    private static String load(int port, Sample sample) throws IOException, InterruptedException {
        return RedisProcesses.run("redis-cli", "-p", "" + port, "script", "load", sample.source)
                .strip();
    }

    /** Compares the loop's time with the standalone lua5.1 interpreter, if it is installed. */
    private static String compareWithLua(double ownUs) throws IOException, InterruptedException {
        String program = "local f = function() " + Sample.LOOP.source + " end local c = os.clock() for i = 1, "
                + LUA_LOOPS + " do f() end print((os.clock() - c) * 1e6 / " + LUA_LOOPS + ")";
        try {
            double luaUs = Double.parseDouble(
                    RedisProcesses.run("lua5.1", "-e", program).strip());
            return String.format(Locale.ROOT, "   %.2f of the time of lua5.1 (%.0f us)", ownUs / luaUs, luaUs);
        } catch (IOException e) {
            return "   without lua5.1 (" + e.getMessage() + ")";
        }
    }

    private static String text(List<Result> results) {
        return String.format(
                Locale.ROOT,
                "%.0f (%.2f)",
                Result.median(results, Result::rate) / 1e3,
                Result.median(results, Result::cpuUs));
    }
}
