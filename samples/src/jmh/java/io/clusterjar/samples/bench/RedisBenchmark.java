package io.clusterjar.samples.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One of redis-benchmark's tests, or a request of any kind, played with fifty connections.
 *
 * @param test its name, as after {@code -t} where it is one of the tool's own
 * @param request the words of a request of one's own, {@code __rand_int__} for a number; empty for the tool's tests
 * @param pipeline how many requests a connection sends at a time
 * @param requests how many there are in all
 * @param options further words of the tool's command line
 */
record RedisBenchmark(String test, List<String> request, int pipeline, int requests, List<String> options) {
    /** How it is called, for the head of a table. */
    static final String TITLE = "redis-benchmark -c 50 -P ";

    private static final Pattern RATE = Pattern.compile("([0-9.]+) requests per second");

    RedisBenchmark(String test, List<String> request, int pipeline, int requests) {
        this(test, request, pipeline, requests, List.of());
    }

    RedisBenchmark(String test, int pipeline, int requests) {
        this(test, List.of(), pipeline, requests);
    }

    /**
     * How it went once.
     *
     * @param rate requests a second
     * @param cpuUs microseconds of the server's CPU for each
     */
    record Result(double rate, double cpuUs) {
        /** The median of something of several results. */
        static double median(List<Result> results, ToDoubleFunction<Result> what) {
            double[] sorted = results.stream().mapToDouble(what).sorted().toArray();
            return sorted[sorted.length / 2];
        }

        /** The median of the ratios of something of results that were had in turn. */
        static double ratio(List<Result> results, List<Result> others, ToDoubleFunction<Result> what) {
            double[] ratios = new double[results.size()];
            Arrays.setAll(ratios, i -> what.applyAsDouble(results.get(i)) / what.applyAsDouble(others.get(i)));
            Arrays.sort(ratios);
            return ratios[ratios.length / 2];
        }
    }

    /** Plays it against the nodes of ours, one of which listens on {@code port}. */
    Result ours(int port) throws IOException, InterruptedException {
        long beforeNs = LoopThreads.cpuNs();
        double rate = rate(port);
        return new Result(rate, (LoopThreads.cpuNs() - beforeNs) / 1e3 / requests);
    }

    /** Plays it against the real server on {@code port}. */
    Result theirs(RedisProcesses redis, int port) throws IOException, InterruptedException {
        long beforeNs = redis.cpuNs();
        double rate = rate(port);
        return new Result(rate, (redis.cpuNs() - beforeNs) / 1e3 / requests);
    }

    /** The rate of the last test that the tool tells of; it fills a list first where one is read. */
    private double rate(int port) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("redis-benchmark", "-p", "" + port, "-c", "50", "-q"));
        command.addAll(List.of("-P", "" + pipeline, "-n", "" + requests, "-r", "100000"));
        command.addAll(options);
        command.addAll(request.isEmpty() ? List.of("-t", test) : request);
        String output = RedisProcesses.run(command.toArray(String[]::new));
        Matcher rates = RATE.matcher(output);
        double last = 0;
        while (rates.find()) {
            last = Double.parseDouble(rates.group(1));
        }
        if (last == 0) {
            throw new IllegalStateException("No request rate in the redis-benchmark output: " + output);
        }
        return last;
    }
}
