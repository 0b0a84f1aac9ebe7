package io.clusterjar.samples.bench;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.control.ControlServer;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

/**
 * Measures what the control API costs a cluster: without a server, with an idle one, and with one whose state is polled
 * as often as the console does. The three clusters take turns, so that all see the same load on the machine. The result
 * is the CPU time per request of all Java threads except the client's. Then it measures a poll of 100 nodes.
 *
 * <p>The first argument is the number of rounds, 20 by default. Further arguments are the jars of another version. A
 * cluster of that version, without a server, then takes its turns too.
 */
public final class ControlApiBenchmark {
    private static final int PAIRS = 8;
    private static final long POLL_INTERVAL_NS = 250_000_000;
    private static final int WARM_UP_ROUNDS = 8;
    private static final int LARGE_POLLS = 100;
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private interface Step {
        void run() throws IOException;
    }

    /** A measurement of one round, in nanoseconds per request. */
    private record Case(String name, Callable<?> round) {}

    /** A cluster without a server. It implements only JDK types, so that another class loader can create it. */
    public static final class ApiOff implements Callable<Double>, Closeable {
        private final EmbeddedCluster cluster;

        public ApiOff(boolean recording) {
            cluster = start(3, recording);
        }

        @Override
        public Double call() throws IOException {
            return cpuNsPerRequest(cluster, () -> {});
        }

        @Override
        public void close() {
            cluster.close();
        }
    }

    private ControlApiBenchmark() {}

    public static void main(String[] args) throws Exception {
        int rounds = args.length == 0 ? 20 : Integer.parseInt(args[0]);
        List<String> otherJars = Arrays.stream(args).skip(1).toList();
        for (boolean recording : new boolean[] {false, true}) {
            System.out.println("request recording " + (recording ? "on" : "off"));
            if (otherJars.isEmpty()) {
                compareWithApi(List.of(), recording, rounds);
                continue;
            }
            try (URLClassLoader loader = loaderOf(otherJars);
                    Closeable other = (Closeable) loader.loadClass(ApiOff.class.getName())
                            .getConstructor(boolean.class)
                            .newInstance(recording)) {
                compareWithApi(List.of(new Case("other", (Callable<?>) other)), recording, rounds);
            }
        }
        pollLargeCluster();
    }

    /** Returns a loader that finds the given jars first, and then this benchmark. */
    private static URLClassLoader loaderOf(List<String> jars) throws IOException {
        List<URL> urls = new ArrayList<>();
        for (String jar : jars) {
            urls.add(Path.of(jar).toRealPath().toUri().toURL());
        }
        urls.add(ControlApiBenchmark.class.getProtectionDomain().getCodeSource().getLocation());
        return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }

    private static EmbeddedCluster start(int masters, boolean recording) {
        return EmbeddedCluster.builder()
                .masters(masters)
                .replicas(1)
                .recordRequests(recording)
                .start();
    }

    private static void compareWithApi(List<Case> others, boolean recording, int rounds) throws Exception {
        try (ApiOff off = new ApiOff(recording);
                EmbeddedCluster idle = start(3, recording);
                EmbeddedCluster polled = start(3, recording);
                ControlServer idleServer = ControlServer.start(idle);
                ControlServer polledServer = ControlServer.start(polled)) {
            poll(idleServer); // as after one command of the tool
            List<Case> cases = new ArrayList<>();
            cases.add(new Case("off", off));
            cases.addAll(others);
            cases.add(new Case("idle", () -> cpuNsPerRequest(idle, () -> {})));
            cases.add(new Case("polled", () -> cpuNsPerRequest(polled, () -> poll(polledServer))));
            compare(cases, rounds);
        }
    }

    /** Prints each case's median, and the quartiles of its difference from the first case in the same round. */
    private static void compare(List<Case> cases, int rounds) throws Exception {
        double[][] cpuNs = new double[cases.size()][rounds];
        for (int round = -WARM_UP_ROUNDS; round < rounds; round++) {
            for (int i = 0; i < cases.size(); i++) {
                cpuNs[i][Math.max(0, round)] = (Double) cases.get(i).round.call();
            }
        }
        for (int i = 0; i < cases.size(); i++) {
            double[] own = cpuNs[i];
            double[] percent = IntStream.range(0, rounds)
                    .mapToDouble(round -> 100 * (own[round] / cpuNs[0][round] - 1))
                    .sorted()
                    .toArray();
            System.out.printf(
                    Locale.ROOT,
                    "  %-6s %,.0f ns of CPU per request; against off %+.1f%% (quartiles %+.1f%% to %+.1f%%)%n",
                    cases.get(i).name,
                    Arrays.stream(own).sorted().toArray()[rounds / 2],
                    percent[rounds / 2],
                    percent[rounds / 4],
                    percent[rounds * 3 / 4]);
        }
    }

    /** Sends batches of SET and GET for one poll interval, and then polls. */
    private static double cpuNsPerRequest(EmbeddedCluster cluster, Step poll) throws IOException {
        StringBuilder batch = new StringBuilder();
        for (int i = 0; i < PAIRS; i++) {
            batch.append(String.format(
                    Locale.ROOT,
                    "*3\r\n$3\r\nSET\r\n$8\r\n{b}%1$05d\r\n$5\r\nvalue\r\n*2\r\n$3\r\nGET\r\n$8\r\n{b}%1$05d\r\n",
                    i));
        }
        byte[] requests = batch.toString().getBytes(StandardCharsets.US_ASCII);
        byte[] replies = new byte[PAIRS * "+OK\r\n$5\r\nvalue\r\n".length()];
        try (Socket socket = new Socket(
                InetAddress.getLoopbackAddress(), cluster.masterOf("b").port())) {
            socket.setTcpNoDelay(true);
            Map<Long, Long> before = cpuTimes();
            long startNs = System.nanoTime();
            long count = 0;
            do {
                socket.getOutputStream().write(requests);
                if (socket.getInputStream().readNBytes(replies, 0, replies.length) < replies.length) {
                    throw new IOException("The server closed the connection");
                }
                count += 2 * PAIRS;
            } while (System.nanoTime() - startNs < POLL_INTERVAL_NS);
            poll.run();
            return (double) cpuNsSince(before) / count;
        }
    }

    private static void pollLargeCluster() throws IOException {
        try (EmbeddedCluster cluster = start(50, true);
                ControlServer server = ControlServer.start(cluster)) {
            cluster.clock().freeze(); // so that gossip does not count as the cost of a poll
            int bytes = 0;
            for (int i = 0; i < LARGE_POLLS; i++) {
                bytes = poll(server);
            }
            Map<Long, Long> before = cpuTimes();
            for (int i = 0; i < LARGE_POLLS; i++) {
                poll(server);
            }
            System.out.printf(
                    Locale.ROOT,
                    "100 nodes: %,d bytes and %.1f ms of CPU per poll%n",
                    bytes,
                    cpuNsSince(before) / 1e6 / LARGE_POLLS);
        }
    }

    /** Reads the state, and returns its size in bytes. */
    private static int poll(ControlServer server) throws IOException {
        URLConnection connection = server.uri().resolve("/v1/state").toURL().openConnection(Proxy.NO_PROXY);
        connection.setRequestProperty("Authorization", "Bearer " + server.token());
        try (InputStream body = connection.getInputStream()) {
            return body.readAllBytes().length;
        }
    }

    /** Returns the CPU time of every thread other than the current one, by thread ID. */
    private static Map<Long, Long> cpuTimes() {
        Map<Long, Long> times = new HashMap<>();
        for (ThreadInfo thread : THREADS.dumpAllThreads(false, false, 0)) {
            if (!thread.getThreadName().equals(Thread.currentThread().getName())) {
                times.put(thread.getThreadId(), THREADS.getThreadCpuTime(thread.getThreadId()));
            }
        }
        return times;
    }

    private static long cpuNsSince(Map<Long, Long> before) {
        return cpuTimes().entrySet().stream()
                .mapToLong(thread -> Math.max(0, thread.getValue() - before.getOrDefault(thread.getKey(), 0L)))
                .sum();
    }
}
