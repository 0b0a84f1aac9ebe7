package io.clusterjar.edge;

import io.clusterjar.edge.internal.backup.Backup;
import io.clusterjar.edge.internal.backup.BackupSchedule;
import io.clusterjar.edge.internal.backup.BackupScheduler;
import io.clusterjar.edge.internal.client.SessionPool;
import io.clusterjar.edge.internal.cluster.ClusterMember;
import io.clusterjar.edge.internal.cluster.ClusterSettings;
import io.clusterjar.edge.internal.cluster.TransferCalls;
import io.clusterjar.edge.internal.machine.ClientPort;
import io.clusterjar.edge.internal.machine.Machine;
import io.clusterjar.edge.internal.outbox.OutboxService;
import io.clusterjar.edge.internal.outbox.OutboxSettings;
import io.clusterjar.edge.internal.outbox.UnusedQueue;
import io.clusterjar.edge.internal.transfer.LiveBackup;
import io.clusterjar.internal.data.NodeBackup;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An embedded Redis with production defaults, on one machine. Thread-safe.
 *
 * <pre>{@code
 * try (EdgeRedis edge = EdgeRedis.builder(Path.of("data")).start()) {
 *     edge.client().set("greeting", "hello");
 * }
 * }</pre>
 *
 * <p>A node that has stopped restarts once its disk accepts writes. The attempts are 0.1 to 10 seconds apart.
 *
 * <p>Host names are resolved on at most 8 background threads. While the name server fails, the last answer since the
 * start is used.
 *
 * <p>A machine never calls {@code System.gc()}. Before it rejects an allocation, it can wait up to 1.5 seconds for the
 * collector. If that wait does not help, it does not wait again for 15 seconds.
 *
 * @since 0.1.0
 */
public final class EdgeRedis implements AutoCloseable {
    private final Machine machine;
    private final EdgeClient client;
    private final @Nullable Outbox outbox;
    private volatile @Nullable ClusterMember member;

    /** Starts the subsystems. If one fails, it closes the machine. */
    EdgeRedis(Machine machine, @Nullable OutboxSettings outboxSettings) {
        this.machine = machine;
        try {
            machine.startMonitoring();
            SessionPool sessions = machine.closeLater(new SessionPool(
                    machine.name(),
                    machine.nodes(),
                    error -> machine.monitor().liveness().checkLinkage("the client", error)));
            client = new EdgeClient(sessions);
            outbox = outboxSettings == null ? null : new Outbox(OutboxService.start(machine, outboxSettings), sessions);
            if (outbox == null) {
                UnusedQueue.report(machine);
            } else {
                machine.monitor().outboxCount().setSource(outbox.service()::pending);
            }
        } catch (RuntimeException | Error e) {
            machine.closeAfter(e);
            throw e;
        }
    }

    /**
     * Returns a builder.
     *
     * <p>To move from {@code EmbeddedRedis}, pass the path of its {@code directory(..)} or {@code ChronicleStorage}.
     * Replace {@code expecting(..)} with {@code chronicle(..)}, and a {@code REPLICAOF} command with
     * {@code replicaOf(..)}. If its node has only a {@code dump.rdb}, the first start copies it into a new AOF.
     *
     * <p>A new machine does not start in a directory that has the RDB file or the AOF of a Redis server. The error names
     * the step that loads the data.
     *
     * @param directory holds the data. It is created if needed, and only one process can use it at a time. Only the
     *     owner can read what the machine creates.
     */
    public static EdgeRedisBuilder builder(Path directory) {
        return new EdgeRedisBuilder(Objects.requireNonNull(directory, "directory"));
    }

    /** Returns the in-process client, which all threads can share. It is closed with this instance. */
    public EdgeClient client() {
        return client;
    }

    /**
     * Returns the port for clients. A single machine without {@link EdgeRedisBuilder#port} and {@link
     * EdgeRedisBuilder#bind} has none until the first call, which opens a free port on loopback. That port stays the
     * same when the node restarts. Every local process can use it, unless the machine has a login.
     *
     * @throws io.clusterjar.DeploymentClosedException if the machine is closed and never had a port
     */
    public int port() {
        return ClientPort.open(machine);
    }

    /**
     * Writes the keys, functions and Search indexes of one moment as an RDB file, while clients continue. The outbox, the
     * configuration and the ACL users are not included. A single machine may be a replica, even one whose link is down.
     *
     * <p>In a cluster, the file has the data of all shards. Every master pauses its writes until all are ready, usually
     * for milliseconds and at most for 2 seconds, and needs room for its snapshot in its directory. After a failover the
     * backup starts again, for up to 30 seconds and five pauses. It waits up to 10 minutes for another backup.
     *
     * <p>The data is streamed to {@code temp-*.rdb} beside {@code file}, which is synced, verified and renamed. After a
     * failure or a kill an existing {@code file} is unchanged, but a kill leaves the temporary file. The backup waits
     * for a running AOF rewrite or save, and delays the next one.
     *
     * <p>An existing file keeps its permissions. On the data's volume, a backup leaves free space for the AOF. Any
     * volume of about the same size and free space counts as the data's, because a container can mount it under another
     * path.
     *
     * @throws io.clusterjar.ClusterjarException if a slot has no master; if the node of a single machine is down or
     *     loading, stops, writes no key for 60 seconds, or is a replica that has no keys and is not in sync; if a restore
     *     has not finished; or if the thread is interrupted
     * @throws java.io.UncheckedIOException if the file cannot be written, or would take disk space that the data needs
     * @throws IllegalArgumentException if the file is inside the directory of a node
     * @see EdgeRedisBuilder#restoreFrom
     */
    public void backup(Path file) {
        Backup.write(machine, Objects.requireNonNull(file, "file"), target -> writeBackup(target, false));
    }

    /**
     * Like {@link #backup}, but moves the Search definitions and the compaction rules out of the RDB, so that a real
     * server loads it. They are written as commands to a file whose name ends in {@code .commands}, such as {@code
     * shop.rdb.commands}. Replay it after the load with {@code redis-cli < shop.rdb.commands}. It is empty if there are
     * none, and is replaced just before the RDB. Every node needs room for its snapshot in its directory.
     *
     * <p>A replayed rule starts with the next sample, so its open bucket lacks the earlier ones. The backup loads each
     * series that has a rule, and fails if that takes over a quarter of the caller's heap.
     *
     * @since 0.1.0
     */
    public void backupPortable(Path file) {
        Backup.write(machine, Objects.requireNonNull(file, "file"), target -> writeBackup(target, true));
    }

    private void writeBackup(Path file, boolean portable) {
        ClusterMember current = member;
        if (current != null) {
            current.transfer(calls -> LiveBackup.write(calls, file, portable));
        } else if (portable) {
            TransferCalls.inProcess(machine.nodes().getFirst(), calls -> LiveBackup.write(calls, file, true));
        } else {
            NodeBackup.write(machine.nodes().getFirst(), machine.settings().directory(), file);
        }
    }

    /**
     * Returns the current health. It never waits for a node or a disk, and also works after {@link #close()}. The nodes
     * are sampled four times a second, and the disk space once a second. If the heap is too full to describe the
     * machine, the result is not ready, and that is its only reason.
     */
    public EdgeHealth health() {
        return machine.monitor().health();
    }

    /**
     * Returns the outbox.
     *
     * @throws IllegalStateException if {@link EdgeRedisBuilder#outbox} was not called
     */
    public Outbox outbox() {
        if (outbox == null) {
            throw new IllegalStateException(machine.name() + " has no outbox. Call outbox(..) on the builder");
        }
        return outbox;
    }

    /**
     * Gives a new machine of the cluster its share of the slots and replicas, and returns when they have moved. Start
     * that machine first, with peers that list it and the existing machines. Clients keep working meanwhile. Run one
     * such call at a time. Once it has begun, the machines finish it by themselves, also after a power cut or after this
     * call has failed. Call it again to wait for the end. The new machine gets the functions, cached scripts, Search
     * indexes and ACL users of the cluster.
     *
     * <p>A machine whose peers list it instead of a dead machine replaces that one, with or without this call. The
     * cluster then keeps its number of shards.
     *
     * <p>At most 1,000 scripts are copied. Slots move in batches of about 2,000 keys or 4 MB, but at least one slot.
     * Commands for a batch wait for up to 1.5 seconds, and then get {@code TRYAGAIN}.
     *
     * <p>A machine with a copy of both shards holds a moving slot twice. A slot of more than 4 MB therefore moves only
     * if it fits, with the existing data, into 70% of each receiving machine's heap. A module's value moves in one
     * piece, and may take a tenth of that heap. If a slot does not fit, other slots move instead.
     *
     * @param peer the machine's {@code host:port}
     * @throws io.clusterjar.ClusterjarException if a machine is unreachable, or a stage takes over two minutes
     * @throws IllegalStateException if this machine has no peers
     */
    public void addMachine(String peer) {
        member("addMachine").add(peer);
    }

    /**
     * Moves the slots and replicas of a machine to the others, and makes the cluster forget it. The machine can be this
     * one, or one that is down and whose masters have failed over. Afterwards, stop it and take it off the peers. The
     * conditions of {@link #addMachine} apply.
     *
     * <p>The events of {@link Outbox#add} stay on that machine, and the call waits up to 10 seconds for their delivery.
     * If some are left or they cannot be counted, it logs a warning and returns. Then keep that machine running until
     * its {@link Outbox#pending} is 0.
     *
     * <p>If a slot is too large to move, the call empties another shard, or fails before anything changes and names the
     * heap that it needs. If several large slots fit only one by one, the removal pauses, and {@link #health()} names
     * that heap.
     */
    public void removeMachine(String peer) {
        member("removeMachine").remove(peer);
    }

    /**
     * Gives up the data of all machines that do not answer now, so that the others serve every slot again. Each shard
     * continues from its newest reachable copy, or empty if it has none. <b>This can lose confirmed writes.</b> Call it
     * only if {@link #health()} names it, and if the disks of those machines are lost. Start their replacements with empty
     * directories, and call {@link #addMachine} for each. Replies are confirmed again once a shard has most of its copies.
     *
     * <p>It also gives up the files that nodes have set aside as damaged. Until then, a shard without an intact copy
     * stays down. Those files are not deleted.
     *
     * <p>The remaining nodes take new IDs and close their connections. If the other machines were only cut off and return,
     * neither side changes the data of the other, and health reports {@code SITE_SPLIT} on both. Repeat a call that was
     * interrupted.
     *
     * @throws io.clusterjar.ClusterjarException if a slot is still not served after two minutes, if both sides of a split
     *     answer, or if a remaining machine runs a release that cannot take new IDs
     * @throws IllegalStateException if this machine has no peers
     * @since 0.1.0
     */
    public void acceptDataLoss() {
        member("acceptDataLoss").acceptDataLoss();
    }

    /** Starts to take part in a cluster. The member closes first, so the client works during the handover. */
    EdgeRedis join(ClusterSettings cluster, boolean shared) {
        try {
            ClusterMember started = new ClusterMember(machine, cluster, machine.monitor(), shared);
            machine.closeLater(started).start();
            member = started;
            return this;
        } catch (RuntimeException | Error e) {
            machine.closeAfter(e);
            throw e;
        }
    }

    /** Starts the scheduled backups. They close first, so no backup runs during the handover. */
    EdgeRedis schedule(BackupSchedule backups) {
        try {
            BackupScheduler.start(machine, backups, file -> writeBackup(file, false));
            return this;
        } catch (RuntimeException | Error e) {
            machine.closeAfter(e);
            throw e;
        }
    }

    ClusterMember member(String operation) {
        ClusterMember current = member;
        if (current == null) {
            throw new IllegalStateException(operation + " needs a cluster, but " + machine.name() + " has no peers");
        }
        return current;
    }

    Machine machine() {
        return machine;
    }

    /**
     * In a cluster, first fails the masters over to other machines, and waits for running machines whose copies must
     * catch up before they can confirm without this one. Both end after at most 15 seconds. Then flushes the data to
     * disk, stops the nodes and releases the directory. A shutdown hook calls it when the JVM exits, as on SIGTERM.
     * Further calls have no effect.
     */
    @Override
    public void close() {
        machine.close();
    }

    /** Returns the name and the directory. */
    @Override
    public String toString() {
        return machine.toString();
    }
}
