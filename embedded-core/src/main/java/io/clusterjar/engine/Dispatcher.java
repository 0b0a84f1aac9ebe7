package io.clusterjar.engine;

import io.clusterjar.base.Bytes;
import io.clusterjar.command.CallOutcome;
import io.clusterjar.command.CommandError;
import io.clusterjar.command.CommandFlag;
import io.clusterjar.command.CommandTrait;
import io.clusterjar.engine.acl.Denial;
import io.clusterjar.protocol.Args;
import io.clusterjar.protocol.RespWriter;
import io.clusterjar.requests.Watchlist;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The command dispatcher: checks and runs a request, updates statistics, feeds monitors and propagates the changes. It
 * corresponds to Redis' {@code processCommand} and {@code call}.
 */
final class Dispatcher {
    /** Number of bytes of an error reply that are searched for the space after the code. */
    private static final int ERROR_CODE_LIMIT = 32;

    private final Engine engine;
    private final CommandTable commands;
    private final Gate gate;
    private final Monitors monitors;
    private final Stats stats;
    private final List<EngineCall> calls = new ArrayList<>();
    private final Shortage shortage;
    private final PropagationErrors propagationErrors;
    private final Progress progress = new Progress();
    private @Nullable Connection running;
    private CallListener[] listeners = {};
    /** Null unless a test uses request faults or the journal. */
    private @Nullable Scrutiny scrutiny;

    /** True while the running transaction or script has only read. */
    private boolean othersRead;

    private int depth;

    /** Execution time of the retried command before it blocked. */
    private long spentBeforeNs;

    /** End of the last call, or start of the batch. Reusing it needs only one clock read per call. */
    private long lastCallNs;

    private boolean turning;
    private long turnBeganNs;

    Dispatcher(Engine engine) {
        this.engine = engine;
        commands = engine.commands();
        monitors = engine.monitors();
        stats = engine.stats;
        gate = engine.gate();
        shortage = new Shortage(engine);
        propagationErrors = new PropagationErrors(engine);
    }

    void add(CallListener listener) {
        listeners = Arrays.copyOf(listeners, listeners.length + 1);
        listeners[listeners.length - 1] = listener;
    }

    /** Replaces the request rules and creates the interceptor if necessary. */
    void watch(Watchlist wanted, Function<Connection, String> libraries) {
        if (scrutiny != null) {
            scrutiny.want(wanted);
            lookAway();
        } else if (!wanted.isEmpty()) {
            scrutiny = new Scrutiny(engine, wanted, libraries);
        }
    }

    void lookAway() {
        if (scrutiny != null && scrutiny.isIdle()) {
            scrutiny = null;
        }
    }

    @Nullable
    Scrutiny scrutiny() {
        return scrutiny;
    }

    void took(String event, long spentNs) {
        for (CallListener listener : listeners) {
            listener.took(event, spentNs);
        }
    }

    void denied(Connection client, Denial.Context context, Denial denial) {
        for (CallListener listener : listeners) {
            listener.denied(client, context, denial);
        }
    }

    void startClock() {
        lastCallNs = engine.clock().monotonicNs();
        if (!turning) {
            turning = true;
            turnBeganNs = lastCallNs;
        }
    }

    void endTurn() {
        if (turning) {
            turning = false;
            stats.turns++;
            stats.turnNanos += lastCallNs - turnBeganNs;
        }
    }

    /** Returns the wall time, which is frozen for the commands of a transaction or script. */
    long nowUs() {
        return depth > 1 ? engine.time().unitUs() : engine.clock().nowUs();
    }

    long turnNs() {
        return engine.clock().monotonicNs() - turnBeganNs;
    }

    /** Returns the client whose command is running, or null. */
    @Nullable
    Connection running() {
        return running;
    }

    /** Returns the client whose own command is running, or null inside a script or outside any command. */
    @Nullable
    Connection changing() {
        return depth > 0 && calls.get(depth - 1).request().caller().isWithin() ? null : running;
    }

    /** Drops the cached calls that refer to a closed client. */
    void forget(Connection client) {
        for (int i = calls.size() - 1; i >= depth; i--) {
            if (calls.get(i).request().client() == client) {
                calls.remove(i);
            }
        }
    }

    /** Returns true if the client is running a top-level read-only command, which can safely be retried. */
    boolean onlyReads(Connection client) {
        if (depth != 1 || running != client) {
            return false;
        }
        Request request = calls.get(0).request();
        int flags = request.command().flags;
        return request.caller() == client.caller
                && (flags & (CommandFlag.READONLY | CommandFlag.NOSCRIPT)) == CommandFlag.READONLY;
    }

    boolean busy() {
        return depth > 0;
    }

    /**
     * Checks and runs one request.
     *
     * @param again true if the request is retried after blocking
     */
    void process(Connection client, Args args, boolean again) {
        Command command = commands.find(args, client.caller);
        if (command == null && isAttack(args)) {
            engine.log()
                    .fault("Possible SECURITY ATTACK detected. Client " + client.from()
                            + " sent a POST or Host: command. Connection aborted.");
            client.kill();
            return;
        }
        Connection outer = running;
        running = client;
        int start = client.out.length();
        client.mutedFromBytes = start;
        boolean waits = false;
        if (scrutiny != null && scrutiny.meets(client, command, args, again)) {
            waits = client.blocking != null;
        } else if (command == null) {
            client.lastCommand = null;
            boolean container = commands.find(args.buffer(), args.offset(0), args.length(0)) != null;
            refuse(client, null, Refusal.unknown(args, container));
        } else {
            if (client.lastCommand != command) {
                client.lastCommand = command;
            }
            waits = judgeAndRun(client, command, args, again);
        }
        running = outer;
        finish(client, command, args, start, waits);
        if (outer == null && depth == 0) {
            engine.waiters().serve();
        }
    }

    /** Retries a blocked command. */
    void processAgain(Blocking wait, Args args) {
        spentBeforeNs = wait.spentNs;
        try {
            process(wait.client, args, true);
        } finally {
            spentBeforeNs = 0;
        }
    }

    /** Returns true if the client is now blocked. */
    private boolean judgeAndRun(Connection client, Command command, Args args, boolean again) {
        EngineCall call = nextCall(client.caller, command, args, again);
        Refusal refusal = again || command.takes(args.count()) ? gate.judge(call.request()) : Refusal.arity(command);
        if (refusal == Refusal.LATER) {
            boolean unread = (!again || client.unread) && engine.innerCalls().keepBusy();
            engine.waiters().postpone(client, command, again ? args : args.detach(), unread);
            return true;
        }
        if (refusal != null) {
            refuse(client, command, refusal);
            if (command.trait == CommandTrait.EXEC && !refusal.isElsewhere()) {
                show(call.request()); // monitors that saw MULTI must see the transaction end
            }
            return false;
        }
        if (client.session.inTransaction() && isQueued(command.trait)) {
            client.session.transaction.add(command, args, call.request().flags());
            client.out.raw("+QUEUED\r\n");
            return false;
        }
        return run(call, client.caller.canWait()) == Outcomes.WAITING;
    }

    /** Returns true if a transaction queues such a command. */
    static boolean isQueued(CommandTrait trait) {
        return switch (trait) {
            case EXEC, DISCARD, MULTI, WATCH, QUIT, RESET -> false;
            default -> true;
        };
    }

    /** Replies with the rejection and aborts any open transaction. */
    void refuse(Connection client, @Nullable Command command, Refusal refusal) {
        Denial denial = refusal.denial();
        if (denial != null) {
            denied(client, client.session.inTransaction() ? Denial.Context.MULTI : Denial.Context.TOPLEVEL, denial);
        }
        boolean exec = command != null && command.trait == CommandTrait.EXEC;
        if (exec) {
            engine.watches().discard(client);
        } else {
            client.session.transaction.abort();
        }
        if (command != null) {
            command.rejected++;
        }
        errorTo(client, refusal.textFor(exec));
        if (client.kind() == Caller.Kind.MASTER) {
            propagationErrors.fromMaster(command, refusal.textFor(exec));
        }
    }

    private void finish(Connection client, @Nullable Command command, Args args, int start, boolean waits) {
        if (client.isMute()) {
            client.out.truncate(Math.min(client.mutedFromBytes, client.out.length()));
        }
        int end = client.out.length();
        if (!waits) {
            client.session.endOfCommand(command);
        }
        client.appendPushes();
        client.touch();
        if (scrutiny != null && !waits) {
            scrutiny.answered(client, command, args, start, end);
        }
    }

    /** Detects a cross-protocol scripting attempt, such as an HTTP request from a browser. */
    private static boolean isAttack(Args args) {
        return args.is(0, "post") || args.is(0, "host:");
    }

    /**
     * Runs a nested command of a transaction or script, without checks or blocking. The reply goes to the caller's
     * writer.
     */
    void call(Caller caller, Command command, Args args) {
        if (scrutiny != null && scrutiny.answers(caller, command, args)) {
            return;
        }
        try {
            run(nextCall(caller, command, args, false), false);
        } catch (OutOfMemoryError e) {
            giveUpInner(e);
            throw e;
        }
    }

    /** Resumes the suspended command of a parked client. Returns true if it has finished. */
    boolean goOn(Connection client, BooleanSupplier piece) {
        assert depth == 0;
        long startNs = lastCallNs;
        running = client;
        depth = 1;
        boolean ended;
        try {
            ended = piece.getAsBoolean();
        } finally {
            depth = 0;
            running = null;
        }
        lastCallNs = engine.clock().monotonicNs();
        if (client.blocking != null) {
            client.blocking.spentNs += lastCallNs - startNs;
        }
        if (ended) {
            engine.propagation().takeFed(); // earlier propagation does not belong to this client
            engine.propagation().end(true);
            progress.told();
            if (engine.propagation().takeFed()) {
                client.lastWriteOffset(engine.replicator().offset());
            }
        }
        return ended;
    }

    /** Runs one check for a nested command. Returns the rejection or null. */
    @Nullable
    Refusal judge(Check.Stage stage, Caller caller, Command command, Args args) {
        return gate.judge(nextCall(caller, command, args, false).request(), stage);
    }

    /**
     * Abandons the current request after heap exhaustion and closes its client. Rethrows the error if a command is
     * still running or a value may be partially modified.
     */
    void giveUp(OutOfMemoryError error) {
        if (depth > 0 || progress.isHalfChanged()) {
            throw error;
        }
        Connection client = running;
        running = null;
        if (!progress.isTold()) {
            engine.propagation().forget();
            engine.loseTrack();
            progress.told();
        }
        if (client != null) {
            client.kill();
        }
    }

    /**
     * Handles heap exhaustion in a nested call. A script can catch the error and continue, so a partial write crashes
     * the node and an unpropagated one forces a full resync.
     */
    private void giveUpInner(OutOfMemoryError error) {
        if (progress.isHalfChanged()) {
            throw new IllegalStateException("Out of memory during a write; the data may be inconsistent", error);
        } else if (!progress.isTold()) {
            engine.loseTrack();
        }
    }

    private EngineCall nextCall(Caller caller, Command command, Args args, boolean again) {
        while (depth >= calls.size()) {
            calls.add(new EngineCall(engine, new Request(caller, command, args)));
        }
        EngineCall call = calls.get(depth);
        call.request().set(caller, command, args, again);
        return call;
    }

    private CallOutcome run(EngineCall call, boolean mayWait) {
        Request request = call.request();
        if (depth == 0 && runsOthers(request.command())) {
            engine.memoryCheck().beginUnit(); // before any state changes, because this can run out of memory too
        }
        depth++;
        boolean outermost = depth == 1;
        RespWriter out = request.caller().out();
        long startNs = lastCallNs;
        int start = out.length();
        boolean writes = (request.command().flags & CommandFlag.WRITE) != 0;
        boolean wasCut = out.isCut();
        if (outermost) {
            othersRead = runsOthers(request.command());
            if (othersRead) {
                engine.time().beginUnit();
            }
            engine.propagation().takeFed(); // earlier propagation, such as expiry, does not belong to this client
        } else {
            othersRead &= (request.command().flags & CommandFlag.READONLY) != 0;
        }
        if (writes) {
            progress.begins();
        }
        call.begin(mayWait);
        CallOutcome outcome;
        try {
            outcome = request.command().run(call);
            if (outermost
                    && othersRead
                    && out.isCut()
                    && !wasCut) { // only reads have run, so the whole reply can be replaced
                throw CommandError.outOfMemory();
            }
        } catch (CommandError e) {
            out.truncate(start);
            outcome = engine.clients().longReplies().postpones(call, e)
                    ? Outcomes.WAITING
                    : call.reply().error(e.text());
        } catch (OutOfMemoryError e) {
            out.truncate(start);
            engine.memory().await();
            outcome = call.reply().error(shortage.within(call, e).text());
        } finally {
            depth--;
        }
        if (writes) {
            progress.changed();
        }
        lastCallNs = engine.clock().monotonicNs();
        long spentNs = lastCallNs - startNs + (outermost ? spentBeforeNs : 0);
        Blocking wait = request.client().blocking;
        if (outcome != Outcomes.WAITING) { // a blocked command is counted when it gets its reply
            boolean failed = account(request.command(), out, start, spentNs, call.isErrorCounted());
            if (failed
                    && request.caller().kind() == Caller.Kind.MASTER
                    && !request.caller().isWithin()) {
                propagationErrors.fromMaster(request.client().lastCommand, errorText(out, start));
            }
            for (CallListener listener : listeners) {
                listener.called(request.client(), request.command(), request.args(), spentNs);
            }
            if (scrutiny != null) {
                scrutiny.ran(request.caller(), request.command(), request.args(), start, !outermost);
            }
        } else if (wait != null) {
            wait.keep(request.command(), request.args(), spentNs);
            for (CallListener listener : listeners) {
                listener.waits(request.client(), request.command(), request.args());
            }
        }
        boolean unseen = !request.again() || request.client().unread;
        if (unseen && (request.command().flags & CommandFlag.SKIP_MONITOR) == 0) {
            show(request); // a retried command was already shown when it blocked
        }
        propagate(call, outermost);
        return outcome;
    }

    private static boolean runsOthers(Command command) {
        return command.trait == CommandTrait.EXEC || command.trait == CommandTrait.SCRIPT;
    }

    void show(Request request) {
        if (!monitors.isEmpty() && !engine.innerCalls().isForked()) {
            monitors.show(
                    request.caller(),
                    request.command(),
                    request.args(),
                    engine.clock().nowUs());
        }
    }

    /** Updates the statistics of a command that has ended. Returns true if its reply is an error. */
    private boolean account(Command command, RespWriter out, int start, long spentNs, boolean counted) {
        command.calls++;
        command.spent(spentNs, engine.settings().latencyTracking);
        stats.commandsProcessed++;
        boolean failed = out.length() > start && out.buffer()[start] == '-';
        if (failed) {
            command.failed++;
            if (!counted) {
                countError(out, start);
            }
        }
        return failed;
    }

    /** Returns the text of the error reply at {@code start}, which is the last reply in {@code out}. */
    static String errorText(RespWriter out, int start) {
        return Bytes.text(out.buffer(), start + 1, out.length() - start - "-\r\n".length());
    }

    PropagationErrors propagationErrors() {
        return propagationErrors;
    }

    /** Counts an error under its first word, or under {@code ERR} if no space follows within the limit. */
    private void countError(RespWriter out, int start) {
        byte[] buffer = out.buffer();
        int limit = Math.min(out.length(), start + ERROR_CODE_LIMIT);
        int end = start + 1;
        while (end < limit && buffer[end] != ' ' && buffer[end] != '\r') {
            end++;
        }
        boolean named = end < limit && buffer[end] == ' ';
        stats.error(named ? Bytes.text(buffer, start + 1, end - start - 1) : "ERR");
    }

    private void propagate(EngineCall call, boolean outermost) {
        Propagation propagation = engine.propagation();
        Request request = call.request();
        call.propagate(propagation, outermost, !outermost && !request.session().inTransaction());
        if (!outermost) {
            return;
        }
        propagation.end(!request.command().has(CommandFlag.TOUCHES_ARBITRARY_KEYS));
        progress.told();
        if (propagation.takeFed() && request.caller().kind() != Caller.Kind.MASTER) {
            request.client().lastWriteOffset(engine.replicator().offset());
        }
    }

    /** Writes the reply of a blocked command that ends without a retry. */
    void answerLate(Blocking wait, Runnable reply) {
        Connection client = wait.client;
        int start = client.out.length();
        reply.run();
        if (wait.command != null && wait.args != null) {
            account(wait.command, client.out, start, wait.spentNs, wait.errorIsCounted);
            for (CallListener listener : listeners) {
                listener.gaveUp(client, wait.command, wait.args, wait.spentNs);
            }
        }
        if (client.isMute()) {
            client.out.truncate(start);
        }
        int end = client.out.length();
        client.session.endOfCommand(wait.command);
        client.appendPushes();
        client.touch();
        if (scrutiny != null && wait.command != null && wait.args != null) {
            scrutiny.ran(client.caller, wait.command, wait.args, start, false);
            scrutiny.answered(client, wait.command, wait.args, start, end);
        }
    }

    /** Writes and counts an error reply outside any command. */
    void errorTo(Connection client, String error) {
        int start = client.out.length();
        client.out.error(error);
        countError(client.out, start);
        client.touch();
    }

    /** Runs one command without a connection and returns the RESP2 reply. */
    byte[] ask(Caller.Kind kind, boolean administrative, int database, Args args) {
        Connection visitor = engine.clients().visitor(kind);
        if (administrative) {
            visitor.session.makeAdministrative(engine.access().users().superuser());
        }
        visitor.session.database(database);
        visitor.session.readOnly(true);
        process(visitor, args, false);
        if (visitor.out.isCut()) {
            visitor.out.truncate(0);
            visitor.out.error(CommandError.outOfMemory().text());
        }
        byte[] reply = Arrays.copyOf(visitor.out.buffer(), visitor.out.length());
        engine.clients().leave(visitor);
        return reply;
    }
}
