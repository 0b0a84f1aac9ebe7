package io.clusterjar.engine.site.backup;

import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.CommandCheck;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.core.Pauses;
import io.clusterjar.engine.core.Rejection;
import io.clusterjar.engine.core.Request;
import io.clusterjar.engine.persistence.snapshot.SnapshotWriter;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.engine.replication.Replication;
import io.clusterjar.engine.site.request.RequestRight;
import io.clusterjar.engine.site.slots.ImportPace;
import io.clusterjar.engine.site.slots.SlotImporter;
import io.clusterjar.engine.site.slots.SlotMove.Stage;
import io.clusterjar.engine.site.slots.SlotRequest;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Implements each {@link TransferRequest}, on a single machine and in a site. Confined to the node's thread. */
public final class Transfers implements CommandCheck {
    private static final Rejection RESTORING = Rejection.of("LOADING A backup is being restored");
    /** Replaces Redis' error, which would blame {@code maxmemory}. */
    private static final String NO_ROOM = "OOM The free Java heap is too small for a value. Raise -Xmx";

    /** Makes a full heap refuse a whole chunk, which the caller can repeat, rather than one of its commands. */
    private static final int HEADROOM_CHUNKS = 8;

    private static final class TransferSession {
        final Connection owner;
        /** Changes at a promotion, so it reveals a failover between two requests. */
        final String replicationId;

        Timers.@Nullable Timer idleTimer;

        @Nullable
        TransferSnapshot snapshot;

        @Nullable
        DataEraser eraser;

        @Nullable
        SlotImporter importer;

        /** The disk space that the undoing of the restore needs. */
        long reservedBytes;

        /** True from a failed step until {@link TransferRequest#REWIND}. */
        boolean failed;

        TransferSession(Connection owner, String replicationId) {
            this.owner = owner;
            this.replicationId = replicationId;
        }
    }

    private final Engine engine;
    private final Replication replication;
    private final SnapshotWriter snapshots;
    private final Disk disk;
    private final Pauses pauses;
    /** The open connections that have begun a session. Never iterated. */
    private final Set<Connection> watched = new HashSet<>();

    private @Nullable TransferSession session;
    private boolean holding;

    public Transfers(Engine engine, Replication replication, SnapshotWriter snapshots, Disk disk) {
        this.engine = engine;
        this.replication = replication;
        this.snapshots = snapshots;
        this.disk = disk;
        pauses = engine.execution().pauses();
        engine.conditions().setCheck(Stage.RESTORE, this);
    }

    /** Runs a request, or returns null for another option of {@code REPLCONF}. */
    public @Nullable CallOutcome run(EngineCall call) {
        if (call.args().count() < 3 || !call.args().is(1, TransferRequest.OPTION)) {
            return null;
        }
        TransferRequest request;
        try {
            request = TransferRequest.valueOf(call.args().text(2));
        } catch (IllegalArgumentException _) {
            throw CommandError.syntax();
        }
        requireAllRights(call);
        if (!call.mayBlock()) {
            throw new CommandError("ERR This request needs a connection, and cannot run in a transaction");
        } else if (request != TransferRequest.CLOSE
                && request != TransferRequest.FREE
                && engine.role().isLoading()) {
            throw new CommandError("LOADING Redis is loading the dataset in memory");
        }
        try {
            return run(call, request);
        } catch (UncheckedIOException e) {
            throw new CommandError("ERR Cannot store the snapshot in the node's directory: " + Disk.reason(e));
        }
    }

    private CallOutcome run(EngineCall call, TransferRequest request) {
        if (request == TransferRequest.DESCRIBE) {
            return call.reply().status(NodeDescription.of(engine, replication).toString());
        } else if (request == TransferRequest.FREE) {
            return call.reply().integer(disk.volume().knownFreeBytes());
        }
        TransferSession current = request == TransferRequest.OPEN ? open(call.connection()) : session;
        if (current == null || !current.owner.equals(call.connection())) {
            throw new CommandError(SlotRequest.REPEAT + " The session has ended");
        }
        Timers.cancel(current.idleTimer);
        current.idleTimer = engine.env().timers().after(TransferRequest.IDLE_LIMIT_MS, this::end);
        switch (request) {
            case DESCRIBE, FREE, OPEN -> {}
            case PAUSE -> {
                requireIdle();
                pauses.begin(Pauses.Purpose.BACKUP, TransferRequest.PAUSE_LIMIT_MS, Pauses.Mode.WRITE);
            }
            case HOLD -> hold(current);
            case SNAPSHOT -> snapshot(current);
            case POLL -> {
                if (holding) {
                    requireMaster(current);
                }
                return call.reply().integer(current.snapshot == null ? -1 : current.snapshot.lengthBytes());
            }
            case READ -> {
                if (current.snapshot == null) {
                    throw new CommandError("ERR The session has no snapshot");
                }
                return call.reply().bulk(current.snapshot.read());
            }
            case VOLUME -> {
                return call.reply().integer(disk.volume().totalBytes());
            }
            case RESERVE -> {
                closeSnapshot(current);
                current.reservedBytes = NumericArgs.parseLong(
                        call.args(), call.args().count() - 1, 0, Long.MAX_VALUE / 2, "ERR Invalid number of bytes");
                requireSpace(current);
            }
            case REWIND -> {
                current.eraser = null;
                current.importer = null;
                current.failed = false;
            }
            case CLEAR -> {
                return change(call, current, () -> clear(current));
            }
            case WRITE, FORCE -> {
                byte[] chunk = call.args().copy(call.args().count() - 1);
                if (request == TransferRequest.WRITE) {
                    requireMemory(chunk.length);
                    requireSpace(current);
                    return change(call, current, () -> write(current, chunk));
                }
                return change(call, current, () -> {
                    engine.env().memory().runWithoutLimit(() -> write(current, chunk));
                    return true;
                });
            }
            case CLOSE -> end();
        }
        return call.reply().ok();
    }

    /** The requests read and write every key, which the right to replicate must not imply. */
    private void requireAllRights(EngineCall call) {
        if (!RequestRight.ALL.isHeld(engine, call)) {
            throw new CommandError("NOPERM A backup or a restore needs a user with all permissions");
        }
    }

    private TransferSession open(Connection client) {
        if (session != null) {
            throw new CommandError(TransferRequest.OCCUPIED + " Another backup or a restore is running");
        }
        requireIdle();
        if (watched.add(client)) {
            client.onClosed(() -> engine.env().timers().after(0, () -> onClosed(client)));
        }
        session = new TransferSession(client, replication.replicationId());
        return session;
    }

    private void onClosed(Connection client) {
        watched.remove(client);
        if (session != null && session.owner.equals(client)) {
            end();
        }
    }

    private void requireIdle() {
        if (engine.execution().isSuspended()) {
            throw new CommandError(TransferRequest.OCCUPIED + " A script is running");
        } else if (snapshots.task() != null) {
            throw new CommandError(TransferRequest.OCCUPIED + " An AOF rewrite or another snapshot is running");
        }
    }

    private void requireMaster(TransferSession current) {
        if (replication.isReplica() || !current.replicationId.equals(replication.replicationId())) {
            throw new CommandError(SlotRequest.REPEAT + " The master has been replaced");
        }
    }

    /** The pause stops expiry, eviction and slot moves, and shows in the health. */
    private void hold(TransferSession current) {
        requireIdle();
        requireMaster(current);
        holding = true;
        pauses.begin(Pauses.Purpose.RESTORE, Long.MAX_VALUE, Pauses.Mode.WRITE);
    }

    private void snapshot(TransferSession current) {
        requireIdle();
        if (engine.env().config().flag(ConfigKey.CLUSTER_ENABLED)) {
            requireMaster(current);
            if (!holding && !pauses.isActive(Pauses.Purpose.BACKUP)) {
                throw new CommandError(
                        SlotRequest.REPEAT + " The pause of writes has ended before every master was ready");
            }
        }
        closeSnapshot(current);
        current.snapshot = new TransferSnapshot(snapshots, disk);
        current.snapshot.start(engine);
        pauses.end(Pauses.Purpose.BACKUP);
    }

    private void closeSnapshot(TransferSession current) {
        TransferSnapshot snapshot = current.snapshot;
        current.snapshot = null;
        try {
            if (snapshot != null) {
                snapshot.close();
            }
        } catch (UncheckedIOException e) {
            engine.env().log().warning("Cannot delete the temporary file of a backup: " + e.getMessage());
        }
    }

    /** The check of the clients' commands ignores {@code maxmemory} during a pause. */
    private void requireMemory(int chunkBytes) {
        ServerConfig config = engine.env().config();
        long maxBytes = config.number(ConfigKey.MAXMEMORY);
        if (maxBytes > 0
                && config.text(ConfigKey.MAXMEMORY_POLICY).equals("noeviction")
                && engine.usedMemory().countedBytes() > maxBytes) {
            throw new CommandError("OOM The data exceeds maxmemory");
        } else if (!engine.env().memory().canStore((long) HEADROOM_CHUNKS * chunkBytes)) {
            throw new CommandError(TransferRequest.HEAP_FULL + ". Raise -Xmx");
        }
    }

    private void requireSpace(TransferSession current) {
        long missingBytes = disk.volume().missingBytes(current.reservedBytes);
        if (missingBytes > 0) {
            throw new CommandError("ERR The disk has no room to load the file and to undo that. Free at least "
                    + ((missingBytes >> 20) + 1) + " MiB");
        }
    }

    private boolean clear(TransferSession current) {
        closeSnapshot(current);
        if (current.eraser == null) {
            current.eraser = new DataEraser(engine);
        }
        boolean done = current.eraser.step();
        if (done) {
            engine.env().memory().onReleased();
        }
        return done;
    }

    private boolean write(TransferSession current, byte[] chunk) {
        if (current.importer == null) {
            current.importer = new SlotImporter(engine, null);
        }
        current.importer.write(chunk);
        return true;
    }

    /** Runs a step after the current command, so that each of its commands is a write of its own. */
    private CallOutcome change(EngineCall call, TransferSession current, BooleanSupplier step) {
        if (!holding) {
            throw new CommandError("ERR The session does not hold the node");
        } else if (current.failed) {
            throw new CommandError("ERR An earlier step of the session has failed");
        }
        ImportPace.schedule(engine, () -> engine.blockedClients().resume(current.owner, apply(current, step)));
        return call.park(0, null);
    }

    /** Returns the reply. The hold outlasts an error, so that clients never see the data that is then undone. */
    private Consumer<Reply> apply(TransferSession current, BooleanSupplier step) {
        if (!current.equals(session)) {
            return error(SlotRequest.REPEAT + " The session has ended");
        }
        try {
            requireMaster(current);
            requireWritable();
        } catch (CommandError e) {
            end();
            return error(e.text());
        }
        try {
            long result = step.getAsBoolean() ? 1 : 0;
            return reply -> {
                var _ = reply.integer(result);
            };
        } catch (CommandError e) {
            current.failed = true;
            return error(e.text().startsWith("OOM ") ? NO_ROOM : e.text());
        } catch (OutOfMemoryError e) {
            current.failed = true;
            current.importer = null;
            if (!engine.inProcessCalls().tryRecover(e)) {
                throw e;
            }
            return error(NO_ROOM);
        }
    }

    private static Consumer<Reply> error(String text) {
        return reply -> {
            var _ = reply.error(text);
        };
    }

    /** A failover or a shutdown needs a replication offset that does not change. */
    private void requireWritable() {
        for (Pauses.Purpose purpose : Pauses.Purpose.values()) {
            if (engine.execution().isSuspended() || (purpose != Pauses.Purpose.RESTORE && pauses.isActive(purpose))) {
                throw new CommandError(SlotRequest.REPEAT + " This node is not a master that accepts writes");
            }
        }
    }

    private void end() {
        if (session != null) {
            close();
            holding = false;
            engine.conditions().refresh();
            pauses.end(Pauses.Purpose.BACKUP);
            pauses.end(Pauses.Purpose.RESTORE);
        }
    }

    /** Releases the timer and the file of the session, for a node that stops. */
    public void close() {
        TransferSession current = session;
        session = null;
        if (current != null) {
            Timers.cancel(current.idleTimer);
            closeSnapshot(current);
        }
    }

    @Override
    public int flagMask() {
        return holding ? ALL : NONE;
    }

    @Override
    public @Nullable Rejection check(Request request) {
        boolean usesData = request.command().hasKeys() || request.hasAny(CommandFlag.WRITE | CommandFlag.MAY_REPLICATE);
        return usesData ? RESTORING : null;
    }
}
