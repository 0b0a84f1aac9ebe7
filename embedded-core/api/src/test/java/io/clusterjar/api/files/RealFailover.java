package io.clusterjar.api.files;

import static io.clusterjar.api.files.FileSet.MASTER_NAME;

import io.clusterjar.api.files.FileSet.Failure;
import io.clusterjar.api.files.FileSet.Step;
import io.clusterjar.testing.FreePorts;
import io.clusterjar.testing.Poll;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * A failover of real servers that run a {@link FileSet}. It adds only addresses and timeouts to the files. Used by one
 * thread.
 *
 * <p>A step fails only if the servers show the row's evidence and the step is still incomplete a while later. Any other
 * incomplete step times out. A slow machine therefore delays the verdict, but does not change it.
 */
final class RealFailover implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final List<String> NODE_TIMEOUTS =
            List.of("repl-diskless-sync-delay 0", "cluster-node-timeout 1500");
    private static final List<String> SENTINEL_TIMEOUTS = List.of(
            "sentinel down-after-milliseconds " + MASTER_NAME + " 1000",
            "sentinel failover-timeout " + MASTER_NAME + " 5000");

    /** No directive sets these. TILT mode would suspend a sentinel for 30 s after a stall. */
    private static final String SENTINEL_PERIODS = "info-period 500 publish-period 300 tilt-trigger 100000";

    private static final int LOG_TAIL_CHARS = 1_500;

    private final Path binary;
    private final FileSet row;
    private final Certificates certificates;
    private final Path directory;
    private final Duration patience;
    private final FreePorts ports = FreePorts.reserveBlock();
    private final List<ServerProcess> nodes = new ArrayList<>();
    private final List<ServerProcess> sentinels = new ArrayList<>();
    private boolean hasEvidence;

    /** @param patience how long a step may still complete after the evidence for its failure */
    RealFailover(Path binary, FileSet row, Certificates certificates, Path directory, Duration patience) {
        this.binary = binary;
        this.row = row;
        this.certificates = certificates;
        this.directory = directory;
        this.patience = patience;
    }

    /** Returns the step that fails, if any. */
    Optional<Step> run() throws Exception {
        configure();
        if (!start(nodes)) {
            return Optional.of(Step.START);
        }
        if (!(row.isCluster() ? formCluster() : write(Step.SYNC, master(), "book"))
                || !read(Step.SYNC, replica(), "book")) {
            return Optional.of(Step.SYNC);
        }
        if (!start(sentinels)) {
            return Optional.of(Step.START);
        }
        if (!promote() || !write(Step.PROMOTION, replica(), "pen")) {
            return Optional.of(Step.PROMOTION);
        }
        // Later, the second replica could get the write through the old master.
        if (row.files().containsKey(FileSet.SECOND_REPLICA_FILE) && !read(Step.REJOIN, nodes.get(2), "pen")) {
            return Optional.of(Step.REJOIN);
        }
        endFailovers();
        master().start();
        return read(Step.REJOIN, master(), "pen") ? Optional.empty() : Optional.of(Step.REJOIN);
    }

    private ServerProcess master() {
        return nodes.get(0);
    }

    private ServerProcess replica() {
        return nodes.get(1);
    }

    private void configure() throws IOException {
        add(nodes, row.masterFile()).configure(master(), NODE_TIMEOUTS);
        ServerProcess replica = add(nodes, row.replicaFile());
        List<String> added = new ArrayList<>(NODE_TIMEOUTS);
        if (row.isCluster()) {
            add(nodes, row.masterFile()).configure(master(), NODE_TIMEOUTS);
            add(nodes, row.masterFile()).configure(master(), NODE_TIMEOUTS);
        } else {
            added.add("replicaof " + replica.addressOf(master()));
            if (row.files().containsKey(FileSet.SECOND_REPLICA_FILE)) {
                add(nodes, FileSet.SECOND_REPLICA_FILE).configure(master(), NODE_TIMEOUTS);
            }
            for (int i = 0; i < FileSet.SENTINELS; i++) {
                boolean isOther = i > 0 && row.files().containsKey(FileSet.OTHER_SENTINELS_FILE);
                add(sentinels, isOther ? FileSet.OTHER_SENTINELS_FILE : FileSet.SENTINEL_FILE)
                        .configure(master(), SENTINEL_TIMEOUTS);
            }
        }
        replica.configure(master(), added);
    }

    private ServerProcess add(List<ServerProcess> servers, String file) throws IOException {
        Path own = directory.resolve("server-" + (nodes.size() + sentinels.size()));
        row.writeTo(own, certificates);
        ServerProcess server = new ServerProcess(binary, own.resolve(file), row.linesFrom(file), certificates, ports);
        servers.add(server);
        return server;
    }

    private boolean start(List<ServerProcess> servers) throws Exception {
        for (ServerProcess server : servers) {
            server.start();
        }
        for (ServerProcess server : servers) {
            String request = sentinels.contains(server) ? "SENTINEL DEBUG " + SENTINEL_PERIODS : "SELECT 0";
            if (!reach(Step.START, "a server responds", () -> isOk(server, request))) {
                return false;
            }
        }
        return true;
    }

    /** Gives the master all slots but two, and writes before its replica joins. */
    private boolean formCluster() throws Exception {
        master().call("CLUSTER ADDSLOTSRANGE 2 16383");
        nodes.get(2).call("CLUSTER ADDSLOTS 0");
        nodes.get(3).call("CLUSTER ADDSLOTS 1");
        String replicate = "CLUSTER REPLICATE " + master().call("CLUSTER MYID");
        return reach(Step.SYNC, "the nodes have met", this::meet)
                && write(Step.SYNC, master(), "book")
                && reach(Step.SYNC, "the replica has a master", () -> isOk(replica(), replicate));
    }

    /** Repeats each {@code MEET}, because a handshake expires after the node timeout. */
    private boolean meet() {
        boolean haveMet = true;
        for (ServerProcess node : nodes) {
            String known = node.call("CLUSTER NODES");
            for (ServerProcess other : nodes) {
                if (!known.contains(other.call("CLUSTER MYID"))) {
                    int port = other.port(other.has("tls-cluster yes"));
                    node.call("CLUSTER MEET " + ServerProcess.HOST + " " + port + " " + other.busPort());
                    haveMet = false;
                }
            }
        }
        return haveMet;
    }

    /** Crashes the master even if the servers have not discovered each other, because only the promotion counts. */
    private boolean promote() throws Exception {
        reach(Step.PROMOTION, "the servers have discovered each other", this::haveDiscoveredEachOther);
        master().kill();
        return reach(Step.PROMOTION, "the replica is promoted", this::isPromoted);
    }

    /** With the short timeout, a stall could start a second failover, which would promote the restarted master. */
    private void endFailovers() throws Exception {
        String request = "SENTINEL SET " + MASTER_NAME + " down-after-milliseconds " + LIMIT.toMillis();
        for (ServerProcess sentinel : sentinels) {
            Poll.until("the timeout is raised", () -> isOk(sentinel, request));
        }
        Poll.until(
                "no failover is in progress",
                () -> sentinels.stream().allMatch(it -> view(it).contains(" flags master ")));
    }

    private boolean haveDiscoveredEachOther() {
        return row.isCluster()
                ? nodes.stream().allMatch(node -> node.call("CLUSTER NODES").contains("slave"))
                : sentinels.stream()
                        .allMatch(
                                it -> view(it).contains("num-slaves " + (nodes.size() - 1) + " num-other-sentinels 2"));
    }

    private boolean isPromoted() {
        return replica().call("ROLE").startsWith("master")
                && sentinels.stream()
                        .allMatch(it -> it.call("SENTINEL GET-MASTER-ADDR-BY-NAME " + MASTER_NAME)
                                .equals(it.addressOf(replica())));
    }

    private static String view(ServerProcess sentinel) {
        return sentinel.call("SENTINEL MASTER " + MASTER_NAME);
    }

    private static boolean isOk(ServerProcess server, String request) {
        return server.call(request).equals("+OK");
    }

    private boolean write(Step step, ServerProcess node, String value) throws Exception {
        return reach(step, "the master accepts a write", () -> isOk(node, "SET cart " + value));
    }

    private boolean read(Step step, ServerProcess node, String value) throws Exception {
        return reach(
                step,
                "the replica has the write",
                () -> (!row.isCluster() || isOk(node, "READONLY"))
                        && node.call("GET cart").equals(value));
    }

    /** Returns true when the goal is reached, or false when the step has failed as the row describes. */
    private boolean reach(Step step, String description, BooleanSupplier goal) throws Exception {
        Failure failure = row.failure();
        boolean mayFail = failure != null && failure.step() == step;
        long[] lastWithoutEvidenceNs = {System.nanoTime()};
        boolean[] isReached = {false};
        Poll.until(() -> description + "\n" + state(LOG_TAIL_CHARS), LIMIT, () -> {
            isReached[0] = goal.getAsBoolean();
            if (isReached[0] || !mayFail) {
                return isReached[0];
            }
            if (!hasEvidence) {
                hasEvidence =
                        failure.evidence().matcher(state(Integer.MAX_VALUE)).find();
                lastWithoutEvidenceNs[0] = System.nanoTime();
                return false;
            }
            return step == Step.START ? hasExited() : System.nanoTime() - lastWithoutEvidenceNs[0] > patience.toNanos();
        });
        return isReached[0];
    }

    /** Returns true if a node has exited, or if no sentinel runs. */
    private boolean hasExited() {
        return !nodes.stream().allMatch(ServerProcess::isAlive)
                || sentinels.stream().noneMatch(ServerProcess::isAlive);
    }

    /** Returns the end of each server's log, its denied requests, its error counts and its view of the others. */
    private String state(int logChars) {
        StringBuilder state = new StringBuilder();
        for (ServerProcess server : servers()) {
            String log = log(server);
            state.append("== server-").append(servers().indexOf(server)).append('\n');
            state.append(log, Math.max(0, log.length() - logChars), log.length());
            if (server.isAlive()) {
                state.append(server.call("ACL LOG")).append('\n');
                state.append(sentinels.contains(server) ? view(server) : server.call("INFO errorstats"));
                state.append(row.isCluster() ? server.call("CLUSTER NODES") : "")
                        .append('\n');
            }
        }
        return state.toString();
    }

    private static String log(ServerProcess server) {
        try {
            return server.log();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<ServerProcess> servers() {
        List<ServerProcess> all = new ArrayList<>(nodes);
        all.addAll(sentinels);
        return all;
    }

    @Override
    public void close() throws IOException {
        try (ports) {
            servers().forEach(ServerProcess::close);
        }
    }
}
