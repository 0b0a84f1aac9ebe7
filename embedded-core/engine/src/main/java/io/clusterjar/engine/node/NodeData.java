package io.clusterjar.engine.node;

import io.clusterjar.engine.acl.User;
import io.clusterjar.engine.cluster.ClusterAgent;
import io.clusterjar.engine.core.Dataset;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.core.Pauses;
import io.clusterjar.engine.core.Polls;
import io.clusterjar.engine.persistence.rdb.RdbSink;
import io.clusterjar.engine.persistence.snapshot.SnapshotWriter;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.scripting.ScriptingService;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Direct access to the data of a node, to load and export it. Used at a safepoint. */
public final class NodeData {
    private final Engine engine;
    private final SnapshotWriter snapshotWriter;
    private final ScriptingService scripts;
    private final @Nullable ClusterAgent cluster;

    NodeData(Engine engine, SnapshotWriter snapshotWriter, ScriptingService scripts, @Nullable ClusterAgent cluster) {
        this.engine = engine;
        this.snapshotWriter = snapshotWriter;
        this.scripts = scripts;
        this.cluster = cluster;
    }

    public NodeEnvironment env() {
        return engine.env();
    }

    public Dataset dataset() {
        return engine.dataset();
    }

    /** Returns true if the node has neither keys nor functions. */
    public boolean isEmpty() {
        return dataset().databases().size() == 0 && dataset().libraries().count() == 0;
    }

    /** Returns true if the data is incomplete, at start-up or during a full resynchronisation. */
    public boolean isLoading() {
        return engine.role().isLoading();
    }

    /** Creates a snapshot that has not started. {@code onWritten} receives null or the failure of the sink. */
    public NodeSnapshot newSnapshot(RdbSink sink, Consumer<@Nullable UncheckedIOException> onWritten) {
        return new NodeSnapshot(engine, snapshotWriter, sink, onWritten::accept);
    }

    /** Lets a paused script run for a while. Returns false if it is still running, so that its writes are partial. */
    public boolean finishScript() {
        scripts.drain();
        return !engine.execution().isSuspended();
    }

    /** Returns true if the slot is in the importing state. */
    public boolean isImporting(int slot) {
        return cluster != null && cluster.state().importingFrom(slot) != null;
    }

    /** Stops or resumes serving the clients that are blocked on keys. The next iteration serves them. */
    public void setBlockedClientsHeld(boolean held) {
        engine.blockedClients().setHeld(held);
    }

    /** Moves each blocked {@code XREAD} from {@code $} to the current end of its stream. */
    public void onDataReset() {
        engine.blockedClients().onDataReset();
    }

    /** Like {@link #onDataReset}, for a replica that has yet to receive the data. Returns the end of the hold. */
    public Runnable holdUntilReplicated(NodeData master) {
        return engine.blockedClients().holdUntilReplicated(master.dataset());
    }

    public Polls polls() {
        return new Polls(engine);
    }

    /** Returns true if a client is blocked. Outside a safepoint, the result can be as old as the last one. */
    public boolean hasBlockedClients() {
        return engine.blockedClients().count() > 0;
    }

    /** Ends a {@code CLIENT PAUSE}, and runs the requests that it has postponed. */
    public void endClientPause() {
        if (engine.execution().pauses().isActive(Pauses.Purpose.CLIENT_COMMAND)) {
            engine.execution().pauses().end(Pauses.Purpose.CLIENT_COMMAND);
            engine.endIteration();
        }
    }

    /** Returns the SHA-1 of each cached script. */
    public List<String> scriptNames() {
        return scripts.scriptNames();
    }

    /** Returns the names of the ACL users. */
    public List<String> userNames() {
        return engine.access().users().all().stream().map(User::name).toList();
    }

    /** Runs and propagates a command without any check, and returns its RESP2 reply. */
    public byte[] execute(int database, Args args) {
        return engine.inProcessCalls().executeUnchecked(database, args);
    }

    /** Returns true if any database has the key, even if it has expired. */
    public boolean storesKey(byte[] key) {
        return engine.dataset().databases().all().stream().anyMatch(db -> db.find(key) != null);
    }
}
