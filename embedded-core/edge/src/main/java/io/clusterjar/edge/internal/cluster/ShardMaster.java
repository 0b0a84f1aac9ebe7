package io.clusterjar.edge.internal.cluster;

import io.clusterjar.engine.site.rules.Ballot;
import io.clusterjar.engine.site.rules.CopyStatus;
import io.clusterjar.engine.site.rules.Term;
import io.clusterjar.engine.site.slots.SlotMove;
import io.clusterjar.engine.site.slots.SlotRecord;
import io.clusterjar.engine.site.slots.SlotRequest;
import io.clusterjar.engine.site.slots.SlotWeight;
import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.internal.client.SocketConnection;
import io.clusterjar.internal.process.ClusterNodesEntry;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Sends {@link SlotRequest}s to one master, and keeps the record of its last reply. Used by one thread. */
final class ShardMaster {
    /** The longest wait for the fsyncs of replicas that are current, and of others. The driver does nothing meanwhile. */
    private static final long COMMIT_TIMEOUT_MS = 4000;

    private static final long DOUBTFUL_COMMIT_TIMEOUT_MS = 200;

    static final Duration REPLY_TIMEOUT = NodeAccess.REPLY_TIMEOUT.plusMillis(COMMIT_TIMEOUT_MS);

    private final NodeAccess access;
    private final NodeReport report;
    private @Nullable SlotRecord record;

    ShardMaster(NodeAccess access, NodeReport report) {
        this.access = access;
        this.report = report;
        record = report.record();
    }

    NodeReport report() {
        return report;
    }

    /** Returns the record, which this master must have. */
    SlotRecord record() {
        return Objects.requireNonNull(record);
    }

    Ballot shard() {
        return record().shard();
    }

    /** Returns this master's part in a move, or null if it has none. */
    @Nullable
    SlotMove partIn(SlotMove move) {
        SlotMove own = record == null ? null : record.move();
        return own != null && own.id().equals(move.id()) ? own : null;
    }

    Reply ask(SlotRequest request, Object... arguments) throws IOException {
        return send(request, REPLY_TIMEOUT, NodeAccess.utf8(request.command(arguments)));
    }

    Reply send(SlotRequest request, Duration timeout, byte[][] command) throws IOException {
        String name = request + " on " + report.address();
        try {
            return SocketConnection.require(name, access.call(report.address(), timeout, command));
        } catch (SocketConnection.ErrorReplyException e) {
            throw e;
        } catch (IOException e) {
            throw new IOException(name + ": " + e.getMessage(), e);
        }
    }

    /** Returns the first of some slots whose keys fit into one move. */
    SlotSet measure(SlotSet wanted) throws IOException {
        return SlotRecord.parseSlots(
                ask(SlotRequest.MEASURE, SlotRecord.format(wanted)).text());
    }

    SlotWeight weigh(SlotSet slots) throws IOException {
        return SlotWeight.parse(ask(SlotRequest.WEIGH, SlotRecord.format(slots)).text());
    }

    /** Sends a request that replies with the record. */
    void change(SlotRequest request, Object... arguments) throws IOException {
        record = SlotRecord.parse(ask(request, arguments).text());
    }

    /** Stores a goal, and creates the record if there is none. */
    void store(long goalNumber, String goal) throws IOException {
        change(SlotRequest.GOAL, goalNumber, goal, SlotRecord.format(Observation.slotsOf(report.self())));
    }

    /** Waits until the record is certain to stay. {@code request} is {@code COMMIT} or {@code CONFIRM}. */
    void await(SlotRequest request) throws IOException {
        change(request, hasCurrentMajority(request) ? COMMIT_TIMEOUT_MS : DOUBTFUL_COMMIT_TIMEOUT_MS);
    }

    private boolean hasCurrentMajority(SlotRequest request) {
        CopyStatus status = report.status();
        Term term = report.term();
        if (status == null || term == null) {
            return true; // a shard that has just been founded
        }
        long current =
                1 + term.members().stream().filter(status.current()::contains).count();
        boolean awaitsFirstReplica = current == 1 && !report.view().stream().allMatch(ClusterNodesEntry::isMaster);
        return current > term.members().size() / 2 && (request == SlotRequest.COMMIT || !awaitsFirstReplica);
    }
}
