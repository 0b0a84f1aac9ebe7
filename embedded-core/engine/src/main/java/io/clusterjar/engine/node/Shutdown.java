package io.clusterjar.engine.node;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.core.BlockedClients;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.core.ExecutionState;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.core.NodeRole;
import io.clusterjar.engine.core.Pauses;
import io.clusterjar.engine.persistence.aof.AppendOnlyFile;
import io.clusterjar.engine.persistence.snapshot.RdbPersistence;
import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.engine.profile.ClusterFeature;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.replication.Replication;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The <a href="https://redis.io/docs/latest/commands/shutdown/">SHUTDOWN</a> command. Writes are paused for up to
 * {@code shutdown-timeout} seconds while the replicas catch up. The node then saves if required and exits, which closes
 * the caller's connection without a reply.
 */
final class Shutdown implements CommandGroup {
    private static final long CHECK_INTERVAL_MS = 100;
    private static final String FAILED = "ERR Errors trying to SHUTDOWN. Check logs.";

    private enum Handler implements CommandDefinition {
        SHUTDOWN
    }

    private enum SaveMode {
        /** Save if there are save points. */
        AS_CONFIGURED,
        ALWAYS,
        NEVER
    }

    private final NodeEnvironment env;
    private final ExecutionState execution;
    private final NodeRole role;
    private final BlockedClients blockedClients;
    private final Replication replication;
    private final RdbPersistence saving;
    private final AppendOnlyFile aof;
    private final ProcessControl process;
    private final List<Connection> waiting = new ArrayList<>();
    private SaveMode save = SaveMode.AS_CONFIGURED;
    private boolean forced;
    private boolean safe;
    private boolean failsOver;
    private @Nullable BooleanSupplier votingMasterCheck;
    private long deadlineMs;
    private Timers.@Nullable Timer check;

    Shutdown(
            NodeEnvironment env,
            ExecutionState execution,
            NodeRole role,
            BlockedClients blockedClients,
            Replication replication,
            RdbPersistence saving,
            AppendOnlyFile aof,
            ProcessControl process) {
        this.env = env;
        this.execution = execution;
        this.role = role;
        this.blockedClients = blockedClients;
        this.replication = replication;
        this.saving = saving;
        this.aof = aof;
        this.process = process;
    }

    /** Sets the condition under which {@code SAFE} refuses to exit and {@code FAILOVER} promotes a replica. */
    void setVotingMasterCheck(BooleanSupplier check) {
        votingMasterCheck = check;
    }

    @Override
    public CommandDefinition[] definitions() {
        return Handler.values();
    }

    @Override
    public CallOutcome run(CommandDefinition definition, Call call) {
        EngineCall engineCall = EngineCall.of(call);
        Args args = call.args();
        boolean saveFlag = false;
        boolean noSaveFlag = false;
        boolean now = false;
        boolean force = false;
        boolean abort = false;
        List<String> clusterOptions = new ArrayList<>();
        boolean hasClusterOptions = call.profile().has(ClusterFeature.SHUTDOWN_FAILOVER);
        for (int index = 1; index < args.count(); index++) {
            if (args.is(index, "nosave")) {
                noSaveFlag = true;
            } else if (args.is(index, "save")) {
                saveFlag = true;
            } else if (args.is(index, "now")) {
                now = true;
            } else if (args.is(index, "force")) {
                force = true;
            } else if (args.is(index, "abort")) {
                abort = true;
            } else if (hasClusterOptions && (args.is(index, "safe") || args.is(index, "failover"))) {
                clusterOptions.add(args.is(index, "safe") ? "safe" : "failover");
            } else {
                throw CommandError.syntax();
            }
        }
        if (saveFlag && noSaveFlag || abort && (saveFlag || noSaveFlag || now || force || !clusterOptions.isEmpty())) {
            throw CommandError.syntax();
        }
        if (abort) {
            if (check == null) {
                throw new CommandError("ERR No shutdown in progress.");
            }
            abort();
            env.log().notice("Shutdown manually aborted.");
            return call.reply().ok();
        }
        if (!now && !engineCall.mayBlock()) {
            throw new CommandError("ERR SHUTDOWN without NOW or ABORT isn't allowed for DENY BLOCKING client");
        }
        if (!noSaveFlag && execution.isSuspended()) {
            throw new CommandError(
                    "BUSY Redis is busy running a script. You can only call SCRIPT KILL or SHUTDOWN NOSAVE.");
        }
        setClusterOptions(clusterOptions);
        return start(
                engineCall,
                saveFlag ? SaveMode.ALWAYS : noSaveFlag ? SaveMode.NEVER : SaveMode.AS_CONFIGURED,
                now,
                force);
    }

    private void setClusterOptions(List<String> options) {
        if (check == null) { // a shutdown in progress keeps its options
            safe = options.contains("safe");
            failsOver = options.contains("failover");
        }
    }

    private CallOutcome start(EngineCall call, SaveMode mode, boolean now, boolean force) {
        return switch (start(mode, now, force)) {
            case EXITING -> call.noReply();
            case FAILED -> throw new CommandError(FAILED);
            case WAITING -> {
                Connection client = call.connection();
                waiting.add(client);
                yield call.park(0, null, () -> waiting.remove(client));
            }
        };
    }

    private enum ShutdownState {
        EXITING,
        /** Waiting for the replicas to catch up. */
        WAITING,
        /** The data could not be saved. */
        FAILED
    }

    private ShutdownState start(SaveMode mode, boolean now, boolean force) {
        if (check == null) {
            env.log().notice("User requested shutdown...");
            save = mode;
            forced = force;
            long waitMs = now ? 0 : env.config().number(ConfigKey.SHUTDOWN_TIMEOUT) * 1000;
            if (waitMs == 0 || replication.isReplica() || replication.isAcknowledged()) {
                return finish() ? ShutdownState.EXITING : ShutdownState.FAILED;
            }
            env.log().notice("Waiting for replicas before shutting down.");
            deadlineMs = env.monotonicMs() + waitMs;
            execution.pauses().begin(Pauses.Purpose.SHUTDOWN, Long.MAX_VALUE, Pauses.Mode.WRITE);
            replication.sendGetAck();
            check = env.timers().after(CHECK_INTERVAL_MS, this::check);
        }
        return ShutdownState.WAITING;
    }

    /**
     * Starts a shutdown in response to a signal.
     *
     * @param flags the parameter that holds the shutdown flags
     * @return false if the data could not be saved
     */
    boolean onSignal(ConfigKey flags) {
        if (execution.isSuspended()) { // the script's partial changes must not be saved
            env.timers().after(CHECK_INTERVAL_MS, () -> onSignal(flags));
            return true;
        }
        List<String> options = List.of(env.config().text(flags).split(" "));
        SaveMode mode = options.contains("save")
                ? SaveMode.ALWAYS
                : options.contains("nosave") ? SaveMode.NEVER : SaveMode.AS_CONFIGURED;
        setClusterOptions(options);
        return start(mode, options.contains("now"), options.contains("force")) != ShutdownState.FAILED;
    }

    /** Saves the data if {@code shutdown-on-sigterm} or the save points require it, when a test stops the node. */
    void saveAsOnSigterm() {
        List<String> flags =
                List.of(env.config().text(ConfigKey.SHUTDOWN_ON_SIGTERM).split(" "));
        saving.cancel();
        if (flags.contains("save") && !role.isLoading()) {
            saving.save();
        } else if (!flags.contains("nosave")) {
            saving.saveIfConfigured();
        }
        if (flags.contains("failover") && requestFailover(false)) {
            replication.flushAndCloseReplicas();
        }
    }

    private boolean isVotingMaster() {
        return votingMasterCheck != null && votingMasterCheck.getAsBoolean();
    }

    private boolean requestFailover(boolean inSync) {
        return isVotingMaster() && replication.commands().requestFailover(inSync, env.log()::notice);
    }

    private void check() {
        if (!replication.isAcknowledged() && env.clock().monotonicNs() / 1_000_000 < deadlineMs) {
            check = env.timers().after(CHECK_INTERVAL_MS, this::check);
        } else if (!finish()) {
            abort();
        }
    }

    /** Saves and exits after this iteration. Returns false if saving fails and the shutdown is not forced. */
    private boolean finish() {
        if (safe
                && isVotingMaster()
                && !canForceExit("This is a voting primary. Shutting down may cause the cluster to go down")) {
            process.onShutdownAborted();
            return false;
        }
        saving.cancel();
        boolean shouldSave = !role.isLoading() // partly loaded data must not replace the saved file
                && (save == SaveMode.ALWAYS
                        || save == SaveMode.AS_CONFIGURED && env.config().savePoints().length > 0);
        if ((!aof.canShutDown() && !canForceExit("Writing initial AOF")) || (shouldSave && !saveFinalSnapshot())) {
            env.log().fault("Errors trying to shut down the server. Check the logs for more information.");
            process.onShutdownAborted();
            return false;
        }
        aof.flushAndSync(replication.rdbInfo());
        if (failsOver) {
            requestFailover(true);
        }
        replication.flushAndCloseReplicas(); // the usual flush at the end of the iteration will not run
        process.exit();
        return true;
    }

    /** Returns true if the shutdown can continue. */
    private boolean saveFinalSnapshot() {
        env.log().notice("Saving the final RDB snapshot before exiting.");
        return saving.save() || canForceExit("Error trying to save the DB");
    }

    /** Logs a problem and returns true if the shutdown is forced. */
    private boolean canForceExit(String problem) {
        env.log().warning(problem + (forced ? ". Exit anyway." : ", can't exit."));
        return forced;
    }

    /** Aborts the shutdown and replies with an error to the waiting clients. */
    private void abort() {
        stop();
        process.onShutdownAborted();
        execution.pauses().end(Pauses.Purpose.SHUTDOWN);
        for (Connection client : List.copyOf(waiting)) {
            blockedClients.resume(client, reply -> reply.error(FAILED));
        }
    }

    /** Aborts the shutdown, if one is in progress. */
    void abortIfPending() {
        if (check != null) {
            abort();
        }
    }

    /** Cancels the timer without replying to the waiting clients. */
    void stop() {
        Timers.cancel(check);
        check = null;
    }
}
