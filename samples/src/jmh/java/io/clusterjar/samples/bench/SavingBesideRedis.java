package io.clusterjar.samples.bench;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Measures snapshots of many keys: the duration of {@code BGSAVE}, client latency and extra memory during it, the load
 * time, and a full resync until the link is up. The embedded node runs in a separate JVM with the default collector and
 * heap. It is compared with redis-server, and with valkey-server if its path is given. All use the same disk.
 *
 * <p>{@code java -cp samples/target/clusterjar-samples.jar io.clusterjar.samples.bench.SavingBesideRedis [keys] [path
 * of valkey-server]}
 */
public final class SavingBesideRedis {
    private static final int MILLION = 1_000_000;
    private static final int ROUNDS = 3;

    private SavingBesideRedis() {}

    /** Prints the results. Takes a minute. */
    public static void main(String[] args) throws IOException, InterruptedException {
        int keys = args.length > 0 ? Integer.parseInt(args[0]) : MILLION;
        List<String> binaries = new ArrayList<>(List.of("clusterjar", "redis-server"));
        if (args.length > 1) {
            binaries.add(args[1]);
        }
        System.out.printf(Locale.ROOT, "%d keys of 10 to 20 bytes with 50 bytes each%n%-16s", keys, "");
        System.out.printf(
                Locale.ROOT,
                "%12s %16s %16s %16s %10s %14s%n",
                "BGSAVE ms",
                "max latency ms",
                "baseline ms",
                "extra memory MB",
                "load ms",
                "full sync ms");
        for (String binary : binaries) {
            measure(binary, keys);
        }
    }

    private static void measure(String binary, int keys) throws IOException, InterruptedException {
        try (RedisProcesses servers = new RedisProcesses()) {
            int master = start(servers, binary);
            int replica = start(servers, binary);
            servers.awaitPongs();
            try (Client client = new Client(master);
                    Client replicaClient = new Client(replica)) {
                client.call(
                        "CONFIG SET repl-diskless-sync-delay 0"); // the default waits five seconds for more replicas
                client.call("DEBUG POPULATE " + keys + " some:key 50");
                long quietNs = longestWait(master, () -> client.sleep(1000));
                double saveMs = 0;
                long waitNs = 0;
                long memoryKb = 0;
                for (int round = 0; round < ROUNDS; round++) {
                    MemoryWatch memory = new MemoryWatch(servers);
                    long beganNs = System.nanoTime();
                    waitNs = Math.max(waitNs, longestWait(master, () -> save(client)));
                    saveMs += (System.nanoTime() - beganNs) / 1e6 / ROUNDS;
                    memoryKb = Math.max(memoryKb, memory.stop());
                }
                double loadMs = time(() -> client.call("DEBUG RELOAD NOSAVE"));
                double syncMs = time(() -> {
                    replicaClient.call("REPLICAOF 127.0.0.1 " + master);
                    while (!replicaClient.call("INFO replication").contains("master_link_status:up")) {
                        replicaClient.sleep(2);
                    }
                });
                if (!replicaClient.call("DBSIZE").equals(":" + keys)) {
                    throw new IllegalStateException("the replica has " + replicaClient.call("DBSIZE") + " keys");
                }
                System.out.printf(
                        Locale.ROOT,
                        "%-16s%12.0f %16.1f %16.1f %16d %10.0f %14.0f%n",
                        Path.of(binary).getFileName(),
                        saveMs,
                        waitNs / 1e6,
                        quietNs / 1e6,
                        memoryKb / 1024,
                        loadMs,
                        syncMs);
            }
        }
    }

    private static int start(RedisProcesses servers, String binary) throws IOException, InterruptedException {
        return binary.equals("clusterjar")
                ? servers.startEmbedded("--directory", "data")
                : servers.start(binary, "--enable-debug-command", "yes");
    }

    private static void save(Client client) throws IOException {
        client.call("BGSAVE");
        while (!client.call("INFO persistence").contains("rdb_bgsave_in_progress:0")) {
            client.sleep(2);
        }
    }

    @FunctionalInterface
    private interface Step {
        void run() throws IOException;
    }

    private static double time(Step step) throws IOException {
        long beganNs = System.nanoTime();
        step.run();
        return (System.nanoTime() - beganNs) / 1e6;
    }

    /** Returns the maximum latency of another client that writes continuously while {@code step} runs. */
    private static long longestWait(int port, Step step) throws IOException, InterruptedException {
        AtomicBoolean done = new AtomicBoolean();
        AtomicLong longestNs = new AtomicLong();
        Thread other = new Thread(() -> {
            try (Client client = new Client(port)) {
                for (int i = 0; !done.get(); i++) {
                    long beganNs = System.nanoTime();
                    client.call("SET some:key:" + i * 7919 % MILLION + " another");
                    longestNs.accumulateAndGet(System.nanoTime() - beganNs, Math::max);
                }
            } catch (IOException e) {
                throw new java.io.UncheckedIOException(e);
            }
        });
        other.start();
        step.run();
        done.set(true);
        other.join();
        return longestNs.get();
    }

    /** Samples the peak memory growth of the servers and their child processes. */
    private static final class MemoryWatch {
        private final RedisProcesses servers;
        private final AtomicBoolean done = new AtomicBoolean();
        private final long beforeKb;
        private final AtomicLong peakKb = new AtomicLong();
        private final Thread thread;

        MemoryWatch(RedisProcesses servers) {
            this.servers = servers;
            beforeKb = servers.memoryKb();
            thread = new Thread(this::watch);
            thread.start();
        }

        private void watch() {
            while (!done.get()) {
                peakKb.accumulateAndGet(servers.memoryKb(), Math::max);
                java.util.concurrent.locks.LockSupport.parkNanos(10_000_000);
            }
        }

        long stop() throws InterruptedException {
            done.set(true);
            thread.join();
            return Math.max(0, peakKb.get() - beforeKb);
        }
    }

    /** A minimal client that sends inline commands. */
    private static final class Client implements AutoCloseable {
        private final Socket socket;
        private final OutputStream out;
        private final BufferedReader in;

        Client(int port) throws IOException {
            socket = new Socket(InetAddress.getLoopbackAddress(), port);
            socket.setTcpNoDelay(true);
            out = socket.getOutputStream();
            in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1));
        }

        /** Returns the reply line, or the content of a bulk string. */
        String call(String line) throws IOException {
            out.write((line + "\r\n").getBytes(StandardCharsets.ISO_8859_1));
            String head = in.readLine();
            if (head == null || head.startsWith("-")) {
                throw new IOException(line + ": " + head);
            }
            if (!head.startsWith("$")) {
                return head;
            }
            char[] text = new char[Integer.parseInt(head.substring(1)) + 2];
            for (int at = 0; at < text.length; ) {
                int count = in.read(text, at, text.length - at);
                if (count < 0) {
                    throw new IOException(line + ": connection closed");
                }
                at += count;
            }
            return new String(text);
        }

        void sleep(long ms) {
            java.util.concurrent.locks.LockSupport.parkNanos(ms * 1_000_000);
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
