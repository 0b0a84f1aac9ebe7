package io.clusterjar.edge.site;

import io.clusterjar.DeploymentClosedException;
import io.clusterjar.edge.EdgeClient;
import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.edge.EdgeRedisBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.locks.LockSupport;

/**
 * An edge application with two writers, of which one waits for a second copy. Each increments new keys, and prints
 * {@code ack KEY} or {@code error KEY TEXT}. The arguments are a key prefix, the directory, the address, the number of
 * replicas and the peers.
 */
public final class WritingApplication {
    static final String PASSWORD = "site-secret";
    static final int PORT = 6379;
    static final String PLAIN = "plain:";
    static final String REPLICATED = "replicated:";

    static final int HTTP_PORT = 9121;

    /** In place of the number of replicas, leaves that option and {@code appendfsync} unset. */
    static final int DEFAULTS = -1;

    /** The system property that turns {@code confirmReplies} off if it is false. */
    static final String CONFIRM_REPLIES = "confirmReplies";

    /** Limits the rate, so that three JVMs leave CPU time for the other tests. */
    private static final Duration WRITE_INTERVAL = Duration.ofMillis(5);

    private WritingApplication() {}

    public static void main(String[] args) throws IOException {
        int replicas = Integer.parseInt(args[3]);
        EdgeRedisBuilder options = EdgeRedis.builder(Path.of(args[1]))
                .bind(args[2])
                .port(PORT)
                .password(PASSWORD)
                .config("cluster-bus-port-protected-mode", "no")
                .peers(Arrays.copyOfRange(args, 4, args.length))
                .config("cluster-node-timeout", "3000");
        if (replicas == DEFAULTS) {
            options.http(args[2], HTTP_PORT);
        } else {
            options.replicas(replicas).config("appendfsync", replicas == 1 ? "always" : "everysec");
        }
        EdgeRedis edge = (Boolean.getBoolean(CONFIRM_REPLIES) ? options : options.confirmReplies(false)).start();
        EdgeClient client = edge.client().withTimeout(Duration.ofSeconds(90));
        new Thread(() -> write(client, PLAIN + args[0])).start();
        EdgeClient waiting = replicas == 1 ? client.waitingForReplicas(1) : client.waitingForMajority();
        new Thread(() -> write(waiting, REPLICATED + args[0])).start();
        if (System.in.read() < 0) { // the test has ended
            Runtime.getRuntime().halt(0);
        }
    }

    private static void write(EdgeClient client, String prefix) {
        for (long n = 0; ; n++) {
            String key = prefix + ":" + n;
            try {
                long count = client.incr(key);
                System.out.println((count == 1 ? "ack " : "repeated ") + key);
            } catch (DeploymentClosedException shuttingDown) {
                return;
            } catch (RuntimeException e) {
                System.out.println("error " + key + " " + e);
            }
            LockSupport.parkNanos(WRITE_INTERVAL.toNanos());
        }
    }
}
