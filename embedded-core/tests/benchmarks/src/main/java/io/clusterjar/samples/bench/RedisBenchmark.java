package io.clusterjar.samples.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A redis-benchmark run with 50 connections.
 *
 * @param pipeline the pipeline depth
 * @param requests the total number of requests
 * @param keys the range of the random number that replaces {@code __rand_int__}
 * @param arguments further options, ending with {@code -t} and one built-in test, or with a request
 */
record RedisBenchmark(int pipeline, int requests, int keys, List<String> arguments) {
    /** This build has its own OpenSSL, so the TLS settings of the machine do not select the key exchange. */
    static final String PROGRAM = "redis-benchmark-8.8";

    static final int CONNECTIONS = 50;

    private static final Pattern RATE = Pattern.compile("([0-9.]+) requests per second");

    /** Runs against a loopback port, and returns the requests per second. */
    double rate(int port) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(PROGRAM, "-p", "" + port, "-c", "" + CONNECTIONS, "-q"));
        command.addAll(List.of("-P", "" + pipeline, "-n", "" + requests, "-r", "" + keys));
        command.addAll(arguments);
        String output = RedisProcesses.run(command.toArray(String[]::new));
        Matcher rate = RATE.matcher(output);
        if (!rate.find()) {
            throw new IllegalStateException("No request rate in the redis-benchmark output: " + output);
        }
        return Double.parseDouble(rate.group(1));
    }
}
