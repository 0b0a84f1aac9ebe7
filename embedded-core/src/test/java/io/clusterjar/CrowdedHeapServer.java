package io.clusterjar;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/** An application that shares its JVM with a master and a replica, and executes commands from standard input. */
final class CrowdedHeapServer {
    private static final int CHUNK_BYTES = 256 * 1024;

    private final EmbeddedRedis redis;
    private final AtomicBoolean working = new AtomicBoolean();
    private CompletableFuture<Integer> work = CompletableFuture.completedFuture(0);

    private CrowdedHeapServer(EmbeddedRedis redis) {
        this.redis = redis;
    }

    public static void main(String[] args) throws IOException {
        BufferedReader orders = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.US_ASCII));
        try (EmbeddedRedis redis = EmbeddedRedis.builder().replicas(1).start()) {
            redis.await().replicated();
            CrowdedHeapServer application = new CrowdedHeapServer(redis);
            say("port " + redis.port());
            try {
                for (String order = orders.readLine(); order != null; order = orders.readLine()) {
                    try (Scanner words = new Scanner(order)) {
                        say(application.obey(words.next(), words));
                    }
                }
            } finally {
                application.working.set(false);
            }
        }
    }

    private String obey(String verb, Scanner words) {
        return switch (verb) {
            case "allocate" -> "allocated " + new byte[words.nextInt()].length;
            case "work" -> {
                working.set(true);
                work = CompletableFuture.supplyAsync(this::work);
                yield "working";
            }
            case "rest" -> {
                working.set(false);
                yield "failed " + work.join() + " times";
            }
            case "exhaust" -> exhaust(words.nextInt());
            case "outlive" -> outlive(words.nextInt());
            case "states" ->
                redis.nodes().stream().map(ClusterNode::state).toList().toString();
            case "restart" -> {
                redis.healAll();
                yield "restarted";
            }
            default -> throw new IllegalArgumentException("verb=" + verb);
        };
    }

    /** Allocates 1 MB periodically and returns the number of failed allocations. */
    private int work() {
        int failures = 0;
        while (working.get()) {
            try {
                failures += new byte[1_000_000].length == 1_000_000 ? 0 : 1;
            } catch (OutOfMemoryError e) {
                failures++;
            }
            LockSupport.parkNanos(10_000_000);
        }
        return failures;
    }

    /** Exhausts the heap repeatedly while a cluster runs, and returns the node states. */
    private static String outlive(int times) {
        try (EmbeddedCluster cluster =
                EmbeddedCluster.builder().masters(3).replicas(1).start()) {
            exhaust(times);
            return cluster.nodes().stream().map(ClusterNode::state).toList().toString();
        }
    }

    /** Exhausts and releases the heap repeatedly. */
    private static String exhaust(int times) {
        int failures = 0;
        while (failures < times) {
            try {
                List<byte[]> taken = new ArrayList<>(1000);
                while (taken.size() < 1000) {
                    taken.add(new byte[CHUNK_BYTES]);
                }
            } catch (OutOfMemoryError e) {
                failures++;
            }
        }
        return "exhausted";
    }

    private static void say(String line) {
        System.out.println("> " + line);
    }
}
