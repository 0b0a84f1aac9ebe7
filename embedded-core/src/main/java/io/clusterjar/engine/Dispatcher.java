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
 * Takes one request through the gate to its command and back: runs it, counts it, shows it to those who look on, and
 * hands what it changed to the replicator.
 */
final class Dispatcher {
    /** Bytes of an error reply within which the blank after its code is looked for. */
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
    /** Null unless a test looks at single requests. */
    private @Nullable Scrutiny scrutiny;

    /** Whether a transaction or a script is running that has only read so far. */
    private boolean othersRead;

    private int depth;

    /** How long the node was busy with it before it waited. */
    private long spentBeforeNs;

    /** When the last call ended, or the batch of requests began: one look at the clock for each call. */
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

    /** Lets tests look at single requests from now on, if they want to. */
    void watch(Watchlist wanted, Function<Connection, String> libraries) {
        if (scrutiny != null) {
            scrutiny.want(wanted);
            lookAway();
        } else if (!wanted.isEmpty()) {
            scrutiny = new Scrutiny(engine, wanted, libraries);
        }
    }

    /** Looks at single requests no more, if nothing is left to be done to any. */
    void lookAway() {
        if (scrutiny != null && scrutiny.isIdle()) {
            scrutiny = null;
        }
    }

    /** How tests look at single requests; null when none does. */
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

    /** A batch of requests begins. */
    void startClock() {
        lastCallNs = engine.clock().monotonicNs();
        if (!turning) {
            turning = true;
            turnBeganNs = lastCallNs;
        }
    }

    /** All requests of this turn have run. */
    void endTurn() {
        if (turning) {
            turning = false;
            stats.turns++;
            stats.turnNanos += lastCallNs - turnBeganNs;
        }
    }

    /** Wall time in microseconds. It stands still while a transaction or a script runs, for all that it calls. */
    long nowUs() {
        return depth > 1 ? engine.time().unitUs() : engine.clock().nowUs();
    }

    /** How long the requests of this turn have taken so far. */
    long turnNs() {
        return engine.clock().monotonicNs() - turnBeganNs;
    }

    /** Whose command is running. */
    @Nullable
    Connection running() {
        return running;
    }

    /** Who changes keys now by a command of his own; null when a script does it for him, or nobody. */
    @Nullable
    Connection changing() {
        return depth > 0 && calls.get(depth - 1).request().caller().isWithin() ? null : running;
    }

    /** A client is gone: nothing remembers him that is over. */
    void forget(Connection client) {
        for (int i = calls.size() - 1; i >= depth; i--) {
            if (calls.get(i).request().client() == client) {
                calls.remove(i);
            }
        }
    }

    /** Whether what runs is a command of {@code client} that changes nothing and runs no others: it can be begun again. */
    boolean onlyReads(Connection client) {
        if (depth != 1 || running != client) {
            return false;
        }
        Request request = calls.get(0).request();
        int flags = request.command().flags;
        return request.caller() == client.caller
                && (flags & (CommandFlag.READONLY | CommandFlag.NOSCRIPT)) == CommandFlag.READONLY;
    }

    /** Whether any command is running. */
    boolean busy() {
        return depth > 0;
    }

    /**
     * Judges and runs one request of a connection.
     *
     * @param again whether it was seen before and had to wait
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

    /** Makes the call again that {@code wait} was for. */
    void processAgain(Blocking wait, Args args) {
        spentBeforeNs = wait.spentNs;
        try {
            process(wait.client, args, true);
        } finally {
            spentBeforeNs = 0;
        }
    }

    /** Whether the client has to wait. */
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
                show(call.request()); // those who saw MULTI see that it is over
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

    /** Whether a transaction keeps such a command for later. */
    static boolean isQueued(CommandTrait trait) {
        return switch (trait) {
            case EXEC, DISCARD, MULTI, WATCH, QUIT, RESET -> false;
            default -> true;
        };
    }

    /** Tells a client why its request does not run. */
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

    /** A browser or a mail program that was led here by somebody else's page. */
    private static boolean isAttack(Args args) {
        return args.is(0, "post") || args.is(0, "host:");
    }

    /**
     * Runs a command within the one that runs, as a transaction and a script do, without asking the gate. The reply
     * goes to the caller's writer; nobody waits.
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

    /** Goes on with a call of an earlier turn, whose client is parked; whether it has ended. */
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
            engine.propagation().takeFed(); // what others did meanwhile is not the client's
            engine.propagation().end(true);
            progress.told();
            if (engine.propagation().takeFed()) {
                client.lastWriteOffset(engine.replicator().offset());
            }
        }
        return ended;
    }

    /** What the check at {@code stage} has against a command within the one that runs, or null. */
    @Nullable
    Refusal judge(Check.Stage stage, Caller caller, Command command, Args args) {
        return gate.judge(nextCall(caller, command, args, false).request(), stage);
    }

    /** There was no memory in the midst of something: whoever ran is ended, and what was going on is given up. */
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
     * There was no memory in the midst of a call within the one that runs, which may go on, as a script does that
     * catches it: not with a value that is half changed, and not with replicas that do not know of the change.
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
            engine.memoryCheck().beginUnit(); // before anything has begun, for this may find no memory itself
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
            engine.propagation().takeFed(); // what went out before, as of keys whose time had come, is not the client's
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
                    && !wasCut) { // nothing has happened that the client must know of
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
        if (outcome != Outcomes.WAITING) { // else it is counted once it has its reply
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
            show(request); // one that is made again was shown when it began to wait
        }
        propagate(call, outermost);
        return outcome;
    }

    private static boolean runsOthers(Command command) {
        return command.trait == CommandTrait.EXEC || command.trait == CommandTrait.SCRIPT;
    }

    /** Shows a request to those who look on. */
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

    /** By the word that it begins with, if a blank follows soon; by {@code ERR} else. */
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

    /** Lets {@code reply} answer the command of a client that waited, when no call does. */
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

    /** Writes an error reply that no call wrote. */
    void errorTo(Connection client, String error) {
        int start = client.out.length();
        client.out.error(error);
        countError(client.out, start);
        client.touch();
    }

    /** Asks for one thing in the name of somebody who has no connection; the reply as RESP2 bytes. */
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
