package io.clusterjar.samples.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A redis-benchmark run with 50 connections.
 *
 * @param test the test name, as for {@code -t} if it is built in
 * @param request the arguments of a custom command, with {@code __rand_int__} for a random number; empty for a built-in
 *     test
 * @param pipeline the pipeline depth
 * @param requests the total number of requests
 * @param options additional command-line options
 */
record RedisBenchmark(String test, List<String> request, int pipeline, int requests, List<String> options) {
    /** The prefix of a table heading. */
    static final String TITLE = "redis-benchmark -c 50 -P ";

    private static final Pattern RATE = Pattern.compile("([0-9.]+) requests per second");

    RedisBenchmark(String test, List<String> request, int pipeline, int requests) {
        this(test, request, pipeline, requests, List.of());
    }

    RedisBenchmark(String test, int pipeline, int requests) {
        this(test, List.of(), pipeline, requests);
    }

    /**
     * The result of one run.
     *
     * @param rate requests per second
     * @param cpuUs server CPU time per request, in microseconds
     */
    record Result(double rate, double cpuUs) {
        static double median(List<Result> results, ToDoubleFunction<Result> metric) {
            double[] sorted = results.stream().mapToDouble(metric).sorted().toArray();
            return sorted[sorted.length / 2];
        }

        /** Returns the median of the pairwise ratios of two series that were measured alternately. */
        static double ratio(List<Result> results, List<Result> others, ToDoubleFunction<Result> metric) {
            double[] ratios = new double[results.size()];
            Arrays.setAll(ratios, i -> metric.applyAsDouble(results.get(i)) / metric.applyAsDouble(others.get(i)));
            Arrays.sort(ratios);
            return ratios[ratios.length / 2];
        }
    }

    /** Runs against an embedded node, and measures the CPU time of all node threads in this JVM. */
    Result runEmbedded(int port) throws IOException, InterruptedException {
        long beforeNs = LoopThreads.cpuNs();
        double rate = rate(port);
        return new Result(rate, (LoopThreads.cpuNs() - beforeNs) / 1e3 / requests);
    }

    /** Runs against a server process. */
    Result runProcess(RedisProcesses redis, int port) throws IOException, InterruptedException {
        long beforeNs = redis.cpuNs();
        double rate = rate(port);
        return new Result(rate, (redis.cpuNs() - beforeNs) / 1e3 / requests);
    }

    /**
     * Returns the last rate in the output, because redis-benchmark first reports an LPUSH test before it reads a list.
     */
    double rate(int port) throws IOException, InterruptedException {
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
