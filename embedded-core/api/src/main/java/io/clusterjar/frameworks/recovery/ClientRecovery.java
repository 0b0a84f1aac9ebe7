package io.clusterjar.frameworks.recovery;

import io.clusterjar.RedisDeployment;
import io.clusterjar.access.Handles;
import io.clusterjar.engine.node.RedisNode;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.engine.util.LazyLogger;
import io.clusterjar.frameworks.FrameworkDefaults;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.runtime.virtualnet.StaleClientSockets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs the cleanups of one deployment, and recovers its registered clients if anything can have broken their
 * connections. Clients are not touched otherwise, and never during a test.
 *
 * <p>Registration is thread-safe. Cleanups must not overlap.
 */
public final class ClientRecovery {
    /** The property that turns the recovery off. The frameworks then register no client. */
    public static final String PROPERTY = FrameworkDefaults.RECOVERY_PROPERTY;

    /** The limit for one client. It exceeds the longest backoff that a recovery cannot end, Redisson's 10 seconds. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** The time in which an interrupted recovery can report what it was waiting for. */
    private static final Duration INTERRUPT_TIMEOUT = Duration.ofSeconds(1);

    private static final System.Logger LOG = LazyLogger.of(ClientRecovery.class);

    private final Deployment deployment;
    private final LatePolls polls;
    private final Duration timeout;
    private final List<Registration> clients = new CopyOnWriteArrayList<>();
    private volatile Counts afterLastCleanup;
    private volatile boolean endsLatePolls;

    /** A registered client. Closing it ends the registration. */
    public final class Registration implements AutoCloseable {
        private final String name;
        private final RecoverableClient client;

        private Registration(String name, RecoverableClient client) {
            this.name = name;
            this.client = client;
        }

        @Override
        public void close() {
            clients.remove(this);
        }
    }

    /**
     * Counters of what can break a connection.
     *
     * @param changes the faults, and the changes of processes, roles and slots
     * @param disruptedClients how often a running embedded node has paused clients, or ended a connection or a read
     */
    private record Counts(long changes, long disruptedClients) {}

    public ClientRecovery(RedisDeployment handle) {
        this(handle, TIMEOUT);
    }

    ClientRecovery(RedisDeployment handle, Duration timeout) {
        this.deployment = Handles.deployment(handle);
        this.polls = new LatePolls(deployment);
        this.timeout = timeout;
        afterLastCleanup = deployment.query(this::counts);
    }

    /** Adds a client, which recovers after those that were added before it. Warnings use the name. */
    public Registration register(String name, RecoverableClient client) {
        Registration registration = new Registration(name, client);
        clients.add(registration);
        return registration;
    }

    /** Makes a cleanup after a fault end the late polls of all clients, also of those that are not registered. */
    public void endLatePolls() {
        endsLatePolls = true;
        polls.forgetFaults();
    }

    /** Returns true if anything since the last cleanup can have broken a connection. */
    public boolean isDisrupted() {
        return !deployment.query(this::counts).equals(afterLastCleanup);
    }

    /** Runs a cleanup of the nodes, which must be repeatable, and then recovers the clients that need it. */
    public void cleanUp(Runnable cleanup) {
        boolean changed = changes() != afterLastCleanup.changes(); // The cleanup itself records changes.
        boolean afterFault = !counts().equals(afterLastCleanup);
        clients.forEach(each -> warnOnFailure(each, () -> each.client.beforeCleanup(afterFault)));
        if (afterFault) {
            polls.beforeCleanup();
        }
        cleanup.run();
        Counts after = counts();
        boolean disrupted =
                changed || after.disruptedClients() != afterLastCleanup.disruptedClients() || hasAbandonedPop();
        if (disrupted) {
            // A client that only reads, such as a subscriber, would never detect a half-open socket.
            StaleClientSockets.reset(deployment.launcher().runtime().network());
            deployment.topology().renewLinks();
        }
        for (Registration each : clients) {
            warnOnFailure(each, () -> {
                if (disrupted || each.client.needsRecovery()) {
                    recoverWithinTimeout(each.client);
                }
            });
            warnOnFailure(each, each.client::recordSubscriptions);
        }
        if (disrupted && !deployment.usesRedisServer()) {
            removeLateCommands(cleanup);
            after = counts();
        }
        afterLastCleanup = after;
    }

    /** Runs a cleanup that leaves all sockets as they are, because the framework has shared no client. */
    public void cleanUpNodes(Runnable cleanup) {
        boolean afterFault = !counts().equals(afterLastCleanup);
        cleanup.run();
        if (afterFault && !deployment.usesRedisServer()) {
            removeLateCommands(cleanup);
        }
        afterLastCleanup = counts();
    }

    /** Commands of the last test can have waited behind a poll, or in the queue of a client that has reconnected. */
    private void removeLateCommands(Runnable cleanup) {
        if ((endsLatePolls && polls.timeOut()) || !clients.isEmpty()) {
            cleanup.run();
        }
        if (endsLatePolls) {
            polls.timeOut(); // A poll can have been in transit.
            polls.forgetFaults();
        }
    }

    /** A client can also give up without a fault, as when the clock is frozen or a test cancels a call. */
    private boolean hasAbandonedPop() {
        AtomicBoolean found = new AtomicBoolean();
        if (deployment.embeddedNodes().stream().anyMatch(node -> node.data().hasBlockedClients())) {
            clients.forEach(
                    each -> warnOnFailure(each, () -> found.compareAndSet(false, each.client.hasAbandonedPop())));
        }
        return found.get();
    }

    private long changes() {
        return deployment.launcher().recorder().changeCount()
                + deployment.faultRegistry().disruptionCount();
    }

    /** Includes everything up to this thread's last safepoint. A cleanup ends with one, and another would slow it. */
    private Counts counts() {
        long disruptedClients = deployment.embeddedNodes().stream()
                .mapToLong(RedisNode::disruptedClients)
                .sum();
        return new Counts(changes(), disruptedClients);
    }

    private void warnOnFailure(Registration client, Runnable action) {
        try {
            action.run();
        } catch (RuntimeException e) {
            Throwable cause = e instanceof CompletionException && e.getCause() != null ? e.getCause() : e;
            LOG.log(
                    System.Logger.Level.WARNING,
                    deployment.name() + ": " + client.name + " has not recovered in the cleanup between tests, so the"
                            + " next test can fail: " + cause.getMessage()
                            + ". Begin the test with await().untilAsserted(..), or"
                            + " give it a new client. " + PROPERTY + "=false turns the recovery off",
                    cause);
        }
    }

    /** Uses another thread, because a library can block without a limit. */
    private void recoverWithinTimeout(RecoverableClient client) {
        Thread[] worker = new Thread[1];
        CompletableFuture<Void> recovery = CompletableFuture.runAsync(client::recover, task -> {
            worker[0] = new Thread(task, "clusterjar-client-recovery");
            worker[0].setDaemon(true);
            worker[0].start();
        });
        try {
            worker[0].join(timeout.toMillis());
            worker[0].interrupt();
            worker[0].join(INTERRUPT_TIMEOUT.toMillis());
        } catch (InterruptedException e) {
            worker[0].interrupt();
            Thread.currentThread().interrupt();
            throw new IllegalStateException("The cleanup was interrupted", e);
        }
        if (!recovery.isDone()) {
            RuntimeException blocked = new IllegalStateException("Timed out after " + Durations.format(timeout));
            blocked.setStackTrace(worker[0].getStackTrace());
            throw blocked;
        }
        recovery.join();
    }
}
