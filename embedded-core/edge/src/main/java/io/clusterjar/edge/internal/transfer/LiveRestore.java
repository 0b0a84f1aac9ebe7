package io.clusterjar.edge.internal.transfer;

import io.clusterjar.ClusterjarException;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.engine.site.backup.NodeDescription;
import io.clusterjar.engine.site.backup.ReservedKeys;
import io.clusterjar.engine.site.backup.RestoreNote;
import io.clusterjar.engine.site.backup.TransferRequest;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.internal.client.Reply;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the data of a running machine or site with that of a file:
 *
 * <ol>
 *   <li>The whole file is verified.
 *   <li>Every master rejects the clients' commands on keys, until the end.
 *   <li>The old data, if there is any, is written to a backup, and verified like the file.
 *   <li>Every master checks that its disk has room to load both files.
 *   <li>The key {@link ReservedKeys#UNFINISHED_RESTORE} is set and confirmed.
 *   <li>The old data is deleted, and the file is loaded and confirmed.
 *   <li>That key is deleted.
 * </ol>
 *
 * <p>After a failover, the steps are repeated on the new masters. Clients had access in between, so the data is saved
 * again first. After any other failure, the same steps load the old data, if possible before clients regain access.
 * Used by one thread.
 */
public final class LiveRestore {
    /**
     * The outcome of a restore.
     *
     * @param keys the keys of the file, including those whose TTL has passed
     * @param oldData the backup of the replaced data, or null if the target was empty
     * @param warnings the parts of the file that were skipped, whether the old data is incomplete, and the files
     *     with the writes that clients made between two attempts
     */
    public record Result(long keys, @Nullable Path oldData, List<String> warnings) {}

    /** An estimate of the AOF that loading a file writes, for each of its bytes, and to add and delete each key. */
    private static final int AOF_BYTES_PER_BYTE = 2;

    private static final int AOF_BYTES_PER_KEY = 100;

    private final Requests requests;
    private final Path file;
    private final @Nullable Path oldData;
    private final SavedData saved;
    private long keys;
    private boolean changed;
    /** True if clients have had access to the changed data since it was last saved. */
    private boolean exposed;

    private boolean undone;
    private boolean interrupted;

    private LiveRestore(NodeCalls calls, Path file, @Nullable Path oldData) {
        requests = new Requests(calls);
        this.file = file.toAbsolutePath();
        this.oldData = oldData == null ? null : oldData.toAbsolutePath();
        saved = new SavedData(requests, this.file, this.oldData);
    }

    /**
     * Restores a file.
     *
     * @param oldData a new file for the backup of the target's data, or null to refuse a target that has data
     * @throws ClusterjarException with a message that states which data the target has now
     */
    public static Result run(NodeCalls calls, Path file, @Nullable Path oldData) {
        return new LiveRestore(calls, file, oldData).run();
    }

    private Result run() {
        try {
            if (oldData != null && Files.exists(oldData)) {
                throw TransferException.permanent("the file for the old data, " + oldData + ", already exists");
            }
            Masters.seed(requests); // a wrong address fails at once
            Masters target = requests.repeat(this::findTarget);
            requireReplaceable(target);
            BackupCheck check = BackupCheck.of(file, target, requests::keepAlive);
            keys = check.keys();
            requests.repeat(this::attempt);
            List<String> warnings = new ArrayList<>(check.warnings());
            warnings.addAll(saved.warnings());
            return new Result(keys, saved.oldData(), warnings);
        } catch (RuntimeException | Error e) {
            interrupted |= Thread.interrupted();
            TransferException failure = TransferException.of(e);
            List<String> parts = new ArrayList<>(List.of("Cannot restore " + file + ": " + failure.getMessage()));
            if (changed) {
                parts.add(undo());
                parts.addAll(saved.warnings());
            } else {
                parts.add("The data is unchanged" + saved.discard());
            }
            throw new ClusterjarException(String.join(". ", parts), failure);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private Masters attempt() {
        Masters found = open();
        RestoreNote unfinished = changed ? null : readNote(found);
        Masters masters = hold(found);
        if (!changed) {
            requireReplaceable(masters);
            saved.saveOldData(masters, unfinished);
            reserve(masters, undoBytes() + aofBytes(file, keys));
        }
        reserve(masters, undoBytes());
        changed = true;
        try {
            return replace(masters, file, TransferRequest.WRITE, false);
        } catch (RuntimeException | Error e) {
            TransferException failure = TransferException.of(e);
            if (failure.kind() == TransferException.Kind.PERMANENT) {
                undoWhileHolding(masters, failure);
            }
            throw failure;
        }
    }

    /** Fails if a session has ended. {@link #undo} then opens new sessions. */
    private void undoWhileHolding(Masters masters, TransferException cause) {
        interrupted |= Thread.interrupted();
        try {
            masters.sendToAll(TransferRequest.REWIND);
            loadOldData(masters);
        } catch (RuntimeException | Error e) {
            cause.addSuppressed(e);
        }
    }

    /** Brings the old data back, and describes the result. */
    private String undo() {
        try {
            if (!undone) {
                requests.repeat(() -> loadOldData(hold(open())));
            }
            return saved.oldData() == null
                    ? "The target is empty again"
                    : "The old data has been restored from " + oldData;
        } catch (RuntimeException | Error e) {
            return "Undoing it has failed too: " + TransferException.of(e).getMessage()
                    + ". THE DATA MAY BE INCOMPLETE. Remove the cause, and "
                    + saved.note().remedy();
        }
    }

    /** That data has fitted before, so the memory is not checked. */
    private Masters loadOldData(Masters masters) {
        replace(masters, saved.oldData(), TransferRequest.FORCE, saved.wasUnfinished());
        undone = true;
        return masters;
    }

    private Masters findTarget() {
        Masters masters = Masters.find(requests);
        masters.requireCurrent();
        requireSettled(masters);
        return masters;
    }

    private static void requireSettled(Masters masters) {
        NodeDescription first = masters.all().getFirst().description();
        for (Master master : masters.all()) {
            NodeDescription node = master.description();
            String obstacle = "";
            if (master.moving()) {
                throw Master.resizing(master.address());
            } else if (node.replica() && !node.clustered()) {
                obstacle = "it is a replica, whose master determines its data";
            } else if (node.profile() != first.profile()
                    || !Set.copyOf(node.modules()).equals(Set.copyOf(first.modules()))) {
                obstacle = "its server version or its modules differ from those of another master";
            }
            if (!obstacle.isEmpty()) {
                throw TransferException.permanent(Requests.describe(master.address(), obstacle));
            }
        }
    }

    private void requireReplaceable(Masters masters) {
        if (oldData == null && masters.hasData()) {
            throw TransferException.permanent((masters.hasUnfinishedRestore()
                            ? "the target has the data of a restore that has not finished"
                            : "the target has keys, functions or indexes")
                    + ". Use --replace, which first saves them to a file");
        }
    }

    private Masters open() {
        Masters found = findTarget();
        found.open();
        confirm(found); // a site that lacks copies fails before its clients notice anything
        return found;
    }

    private Masters hold(Masters found) {
        requests.onDisturbance();
        found.sendToAll(TransferRequest.HOLD);
        Masters masters = found.refresh();
        requireSettled(masters);
        exposed = changed;
        return masters;
    }

    /** Needs the sessions, which exclude another restore, and must precede the hold, which rejects {@code GET}. */
    private @Nullable RestoreNote readNote(Masters masters) {
        Address owner = masters.all().get(masters.ownerOf(marker())).address();
        if (!Master.describe(requests, owner).unfinished()) {
            return null;
        }
        Reply reply = requests.call(owner, Requests.REPLY_TIMEOUT, List.of("GET", ReservedKeys.UNFINISHED_RESTORE));
        if (reply.isError() && !reply.isError("WRONGTYPE") && !reply.isError("ERR")) {
            throw TransferException.temporary(Requests.describe(owner, reply.readableText()));
        }
        return RestoreNote.parse(reply.value() instanceof RespValue.Bulk text ? text.bytes() : new byte[0]);
    }

    private long undoBytes() {
        return aofBytes(saved.oldData(), saved.oldKeys());
    }

    private static long aofBytes(@Nullable Path source, long keyCount) {
        return source == null ? 0 : AOF_BYTES_PER_BYTE * source.toFile().length() + AOF_BYTES_PER_KEY * keyCount;
    }

    /** Asks each machine for the space of the whole site, because one key can make up most of it. */
    private void reserve(Masters masters, long bytes) {
        masters.all().forEach(master -> requests.send(master.address(), TransferRequest.RESERVE.command(bytes)));
    }

    /** Replaces the data of held masters. Without a source, it leaves them empty. */
    private Masters replace(Masters masters, @Nullable Path source, TransferRequest request, boolean staysUnfinished) {
        if (exposed) {
            saved.saveInterim(masters);
            exposed = false;
        }
        changeMarker(masters, Bytes.latin1("SET"), marker(), saved.note().toBytes());
        for (Master master : masters.all()) {
            while (requests.send(master.address(), TransferRequest.CLEAR).text().equals("0")) {
                requests.keepAlive();
            }
        }
        confirm(masters);
        if (source != null) {
            BackupLoader.load(requests, masters, source, request);
        }
        if (!staysUnfinished) {
            changeMarker(masters, Bytes.latin1("DEL"), marker());
        }
        return masters;
    }

    private void confirm(Masters masters) {
        masters.all().forEach(master -> new CommandStream(requests, master.address(), TransferRequest.FORCE).confirm());
    }

    private static byte[] marker() {
        return Bytes.latin1(ReservedKeys.UNFINISHED_RESTORE);
    }

    private void changeMarker(Masters masters, byte[]... command) {
        Master owner = masters.all().get(masters.ownerOf(marker()));
        CommandStream stream = new CommandStream(requests, owner.address(), TransferRequest.FORCE);
        stream.add(0, command);
        stream.confirm();
    }
}
