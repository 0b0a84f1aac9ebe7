package io.clusterjar.engine.cluster;

import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.command.CommandTrait;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.CallListener;
import io.clusterjar.engine.core.Command;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.Redirects;
import io.clusterjar.engine.core.Rejection;
import io.clusterjar.engine.core.Request;
import io.clusterjar.engine.core.Transaction;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.replication.Replication;
import io.clusterjar.engine.slot.Slots;
import org.jspecify.annotations.Nullable;

/**
 * The CPU time and network traffic of each slot, for {@code cluster-slot-stats-enabled}. It observes the router's
 * decision before a command and the reply after it. Confined to the node's thread.
 */
final class SlotStatistics implements Redirects, CallListener {
    /** The bits of {@code cluster-slot-stats-enabled}. */
    static final int CPU = 1;

    static final int NETWORK = 2;
    static final int MEMORY = 4;

    private static final int MULTI_BYTES = "*1\r\n$5\r\nMULTI\r\n".length();
    private static final long[] EMPTY = {};

    private final SlotRouter router;
    private final ServerConfig config;
    private final Replication replication;

    // allocated on first use
    private long[] cpuNs = EMPTY;
    private long[] bytesIn = EMPTY;
    private long[] bytesOut = EMPTY;

    // the request that passed the router last
    private @Nullable Connection client;
    private @Nullable Command command;
    private int slot;
    private int replyStart;
    private long requestBytes;
    private long writeBytes;

    SlotStatistics(SlotRouter router, ServerConfig config, Replication replication) {
        this.router = router;
        this.config = config;
        this.replication = replication;
    }

    boolean tracks(int metrics) {
        return (config.number(ConfigKey.CLUSTER_SLOT_STATS_ENABLED) & metrics) != 0;
    }

    long cpuUs(int index) {
        return cpuNs.length == 0 ? 0 : cpuNs[index] / 1000;
    }

    long bytesIn(int index) {
        return bytesIn.length == 0 ? 0 : bytesIn[index];
    }

    long bytesOut(int index) {
        return bytesOut.length == 0 ? 0 : bytesOut[index];
    }

    @Override
    public @Nullable Rejection check(Request request) {
        Rejection rejection = router.check(request);
        if (tracks(CPU | NETWORK) && !request.caller().isNested()) {
            client = null;
            boolean queued =
                    request.session().inTransaction() && request.command().trait() != CommandTrait.EXEC;
            if (rejection == null && !queued && router.lastSlot() >= 0) {
                begin(request);
            }
        }
        return rejection;
    }

    private void begin(Request request) {
        client = request.client();
        command = request.command();
        slot = router.lastSlot();
        replyStart = request.client().out().length();
        requestBytes = request.args().encodedBytes();
        writeBytes = request.command().has(CommandFlag.WRITE) ? requestBytes : 0;
        if (request.session().inTransaction()) {
            requestBytes += MULTI_BYTES;
            for (Transaction.Queued queued : request.session().transaction().queue()) {
                long bytes = queued.args().encodedBytes();
                requestBytes += bytes;
                writeBytes += queued.command().has(CommandFlag.WRITE) ? bytes : 0;
            }
        }
    }

    @Override
    public void onBlocked(Connection blocked, Command blocking, Args args) {
        if (blocked == client) {
            client = null; // a retry passes the router again
        }
    }

    @Override
    public void onCompleted(Connection caller, Command completed, Args args, long spentNs) {
        if (caller == client && completed == command) {
            client = null;
            record(Math.max(0, caller.out().length() - replyStart), spentNs);
        } else if (cpuNs.length > 0 && completed.name().equals("config|resetstat")) {
            cpuNs = EMPTY;
            bytesIn = EMPTY;
            bytesOut = EMPTY;
        }
    }

    private void record(long replyBytes, long spentNs) {
        if (cpuNs.length == 0) {
            bytesIn = new long[Slots.COUNT];
            bytesOut = new long[Slots.COUNT];
            cpuNs = new long[Slots.COUNT];
        }
        if (tracks(CPU)) {
            cpuNs[slot] += spentNs;
        }
        if (tracks(NETWORK)) {
            bytesIn[slot] += requestBytes;
            bytesOut[slot] += replyBytes + writeBytes * replication.commands().onlineReplicas();
        }
    }

    @Override
    public @Nullable String checkBlocked(Connection blocked) {
        return router.checkBlocked(blocked);
    }

    @Override
    public boolean serves(int index) {
        return router.serves(index);
    }

    @Override
    public int connections() {
        return router.connections();
    }
}
