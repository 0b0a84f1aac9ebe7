package io.clusterjar.edge.site;

import io.clusterjar.edge.EdgeHealth;
import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.edge.EdgeRedisBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A machine that prints its health. The arguments are the directory, {@code bind}, the peers, and then
 * {@code cluster-announce-ip} and the TLS directory, which can be empty.
 */
final class ReportingMachine {
    static final String HEALTH = "health: ";
    static final String CLEAN = "ready [] []";
    static final Duration NODE_TIMEOUT = Duration.ofMillis(1500);

    private ReportingMachine() {}

    public static void main(String[] args) throws IOException {
        EdgeRedisBuilder options = EdgeRedis.builder(Path.of(args[0]))
                .bind(args[1])
                .port(WritingApplication.PORT)
                .password(WritingApplication.PASSWORD)
                .config("cluster-bus-port-protected-mode", "no")
                .peers(args[2].split(",", -1))
                .replicas(2)
                .confirmReplies(true)
                .config("cluster-node-timeout", Long.toString(NODE_TIMEOUT.toMillis()));
        if (!args[3].isEmpty()) {
            options.config("cluster-announce-ip", args[3]);
        }
        if (!args[4].isEmpty()) {
            options.tls(Path.of(args[4]));
        }
        EdgeRedis edge = options.start();
        AtomicReference<String> printed = new AtomicReference<>("");
        var _ = Executors.newSingleThreadScheduledExecutor()
                .scheduleWithFixedDelay(() -> print(edge.health(), printed), 0, 50, TimeUnit.MILLISECONDS);
        if (System.in.read() < 0) { // the test has ended
            Runtime.getRuntime().halt(0);
        }
    }

    private static void print(EdgeHealth health, AtomicReference<String> printed) {
        String text = (health.isReady() ? "ready " : "not ready ") + health.reasonCodes() + " " + health.reasons();
        if (!text.equals(printed.getAndSet(text))) {
            System.out.println(HEALTH + text);
        }
    }
}
