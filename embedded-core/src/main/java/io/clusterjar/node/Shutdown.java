package io.clusterjar.node;

import static io.clusterjar.command.CommandFlag.ADMIN;
import static io.clusterjar.command.CommandFlag.ALLOW_BUSY;
import static io.clusterjar.command.CommandFlag.LOADING;
import static io.clusterjar.command.CommandFlag.NOSCRIPT;
import static io.clusterjar.command.CommandFlag.NO_MULTI;
import static io.clusterjar.command.CommandFlag.SENTINEL;
import static io.clusterjar.command.CommandFlag.STALE;

import io.clusterjar.command.Call;
import io.clusterjar.command.CallOutcome;
import io.clusterjar.command.CommandError;
import io.clusterjar.command.CommandGroup;
import io.clusterjar.command.CommandRow;
import io.clusterjar.command.CommandSpec;
import io.clusterjar.config.ConfigKey;
import io.clusterjar.engine.Connection;
import io.clusterjar.engine.Engine;
import io.clusterjar.engine.EngineCall;
import io.clusterjar.engine.Pauses;
import io.clusterjar.engine.aof.AppendOnlyFile;
import io.clusterjar.engine.saving.Saving;
import io.clusterjar.protocol.Args;
import io.clusterjar.replication.Replication;
import io.clusterjar.time.Timers;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The <a href="https://redis.io/docs/latest/commands/shutdown/">SHUTDOWN</a> command. Writes are paused for up to
 * {@code shutdown-timeout} seconds while the replicas catch up. The node then saves if required and exits, which closes
 * the caller's connection without a reply.
 */
final class Shutdown implements CommandGroup {
    private static final long CHECK_EVERY_MS = 100;
    private static final String FAILED = "ERR Errors trying to SHUTDOWN. Check logs.";

    private enum Row implements CommandRow {
        SHUTDOWN;

        private static final CommandSpec SPEC = CommandSpec.of(
                "shutdown", -1, ADMIN | NOSCRIPT | LOADING | STALE | NO_MULTI | SENTINEL | ALLOW_BUSY, 0);

        @Override
        public CommandSpec spec() {
            return SPEC;
        }
    }

    private enum Save {
        /** Save if there are save points. */
        AS_CONFIGURED,
        ALWAYS,
        NEVER
    }

    private final Engine engine;
    private final Replication replication;
    private final Saving saving;
    private final AppendOnlyFile log;
    private final NodeLife life;
    private final List<Connection> waiting = new ArrayList<>();
    private Save save = Save.AS_CONFIGURED;
    private boolean forced;
    private long endMs;
    private Timers.@Nullable Timer check;

    Shutdown(Engine engine, Replication replication, Saving saving, AppendOnlyFile log, NodeLife life) {
        this.engine = engine;
        this.replication = replication;
        this.saving = saving;
        this.log = log;
        this.life = life;
    }

    @Override
    public CommandRow[] rows() {
        return Row.values();
    }

    @Override
    public CallOutcome run(CommandRow row, Call call) {
        EngineCall engineCall = EngineCall.of(call);
        Args args = call.args();
        boolean saves = false;
        boolean savesNot = false;
        boolean now = false;
        boolean force = false;
        boolean abort = false;
        for (int word = 1; word < args.count(); word++) {
            if (args.is(word, "nosave")) {
                savesNot = true;
            } else if (args.is(word, "save")) {
                saves = true;
            } else if (args.is(word, "now")) {
                now = true;
            } else if (args.is(word, "force")) {
                force = true;
            } else if (args.is(word, "abort")) {
                abort = true;
            } else {
                throw CommandError.syntax();
            }
        }
        if (saves && savesNot || abort && (saves || savesNot || now || force)) {
            throw CommandError.syntax();
        }
        if (abort) {
            if (check == null) {
                throw new CommandError("ERR No shutdown in progress.");
            }
            giveUp();
            engine.log().notice("Shutdown manually aborted.");
            return call.reply().ok();
        }
        if (!now && !engineCall.mayWait()) {
            throw new CommandError("ERR SHUTDOWN without NOW or ABORT isn't allowed for DENY BLOCKING client");
        }
        if (!savesNot && engine.innerCalls().isSuspended()) {
            throw new CommandError(
                    "BUSY Redis is busy running a script. You can only call SCRIPT KILL or SHUTDOWN NOSAVE.");
        }
        return begin(engineCall, saves ? Save.ALWAYS : savesNot ? Save.NEVER : Save.AS_CONFIGURED, now, force);
    }

    private CallOutcome begin(EngineCall call, Save wanted, boolean now, boolean force) {
        return switch (begin(wanted, now, force)) {
            case ENDS -> call.noReply();
            case FAILED -> throw new CommandError(FAILED);
            case WAITS -> {
                Connection client = call.connection();
                waiting.add(client);
                yield call.park(0, null, () -> waiting.remove(client));
            }
        };
    }

    private enum Step {
        ENDS,
        /** Waiting for the replicas to catch up. */
        WAITS,
        /** The data could not be saved. */
        FAILED
    }

    private Step begin(Save wanted, boolean now, boolean force) {
        if (check == null) {
            engine.log().notice("User requested shutdown...");
            save = wanted;
            forced = force;
            long waitMs = now ? 0 : engine.config().number(ConfigKey.SHUTDOWN_TIMEOUT) * 1000;
            if (waitMs == 0 || replication.isReplica() || replication.isAcknowledged()) {
                return end() ? Step.ENDS : Step.FAILED;
            }
            engine.log().notice("Waiting for replicas before shutting down.");
            endMs = engine.monotonicMs() + waitMs;
            engine.pauses().begin(Pauses.Purpose.SHUTDOWN, Long.MAX_VALUE, Pauses.Mode.WRITE);
            replication.askForAcks();
            check = engine.timers().after(CHECK_EVERY_MS, this::check);
        }
        return Step.WAITS;
    }

    /**
     * Starts a shutdown in response to a signal.
     *
     * @param flags the parameter that holds the shutdown flags
     * @return false if the data could not be saved
     */
    boolean onSignal(ConfigKey flags) {
        if (engine.innerCalls().isSuspended()) { // the script's partial changes must not be saved
            engine.timers().after(CHECK_EVERY_MS, () -> onSignal(flags));
            return true;
        }
        List<String> words = List.of(engine.config().text(flags).split(" "));
        Save wanted = words.contains("save") ? Save.ALWAYS : words.contains("nosave") ? Save.NEVER : Save.AS_CONFIGURED;
        return begin(wanted, words.contains("now"), words.contains("force")) != Step.FAILED;
    }

    /** Saves the data if {@code shutdown-on-sigterm} or the save points require it, when a test stops the node. */
    void saveAsOnSigterm() {
        List<String> flags =
                List.of(engine.config().text(ConfigKey.SHUTDOWN_ON_SIGTERM).split(" "));
        saving.cancel();
        if (flags.contains("save") && !engine.isLoading()) {
            saving.save();
        } else if (!flags.contains("nosave")) {
            saving.saveIfWanted();
        }
    }

    private void check() {
        if (!replication.isAcknowledged() && engine.clock().monotonicNs() / 1_000_000 < endMs) {
            check = engine.timers().after(CHECK_EVERY_MS, this::check);
        } else if (!end()) {
            giveUp();
        }
    }

    /** Saves and exits after this iteration. Returns false if saving fails and the shutdown is not forced. */
    private boolean end() {
        saving.cancel();
        boolean wanted = !engine.isLoading() // partly loaded data must not replace the saved file
                && (save == Save.ALWAYS
                        || save == Save.AS_CONFIGURED && engine.config().savePoints().length > 0);
        if ((!log.mayEnd() && !exitsDespite("Writing initial AOF")) || (wanted && !saveFinalSnapshot())) {
            engine.log().fault("Errors trying to shut down the server. Check the logs for more information.");
            life.livesOn();
            return false;
        }
        log.makeLast(replication.origin());
        replication.sayLast(); // the usual flush at the end of the iteration will not run
        life.exit();
        return true;
    }

    /** Returns true if the shutdown can continue. */
    private boolean saveFinalSnapshot() {
        engine.log().notice("Saving the final RDB snapshot before exiting.");
        return saving.save() || exitsDespite("Error trying to save the DB");
    }

    /** Logs a problem and returns true if the shutdown is forced. */
    private boolean exitsDespite(String problem) {
        engine.log().warning(problem + (forced ? ". Exit anyway." : ", can't exit."));
        return forced;
    }

    /** Aborts the shutdown and replies with an error to the waiting clients. */
    private void giveUp() {
        stop();
        life.livesOn();
        engine.pauses().end(Pauses.Purpose.SHUTDOWN);
        for (Connection client : List.copyOf(waiting)) {
            engine.waiters().resume(client, reply -> reply.error(FAILED));
        }
    }

    /** Aborts the shutdown, if one is in progress. */
    void callOff() {
        if (check != null) {
            giveUp();
        }
    }

    /** Cancels the timer without replying to the waiting clients. */
    void stop() {
        if (check != null) {
            check.cancel();
            check = null;
        }
    }
}
