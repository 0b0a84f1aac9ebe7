package io.clusterjar.engine.core;

import io.clusterjar.engine.acl.Denial;
import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.command.CommandTrait;
import io.clusterjar.engine.intercept.JournalRecord;
import io.clusterjar.engine.intercept.RequestRules;
import io.clusterjar.engine.profile.AdminFeature;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.recording.NodeRecorder;
import io.clusterjar.engine.util.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The command dispatcher: checks and runs a request, updates statistics, feeds monitors and propagates the changes. It
 * corresponds to Redis' {@code processCommand} and {@code call}.
 *
 * <p>The dispatcher, {@link Clients} and {@link BlockedClients} call each other, so each creates the next.
 */
public final class Dispatcher {
    /** Number of bytes of an error reply that are searched for the space after the code. */
    private static final int ERROR_CODE_LIMIT = 32;

    private final NodeEnvironment env;
    private final Dataset dataset;
    private final ExecutionState execution;
    private final NodeRole role;
    private final CommandTable commands;
    private final CommandChecks checks;
    private final CallListeners callListeners;
    private final Expiry expiry;
    private final MemoryCheck memoryCheck;
    private final Clients clients;
    private final BlockedClients blockedClients;
    private final Monitors monitors;
    private final Stats stats;
    private final List<EngineCall> calls = new ArrayList<>();
    private final OutOfMemoryHandler outOfMemoryHandler;
    private final PropagationErrors propagationErrors;
    private final RequestCapture capture;
    private final WriteProgress progress = new WriteProgress();
    /** Null unless a test uses request faults. */
    private @Nullable RequestInterceptor interceptor;

    /** Null unless this is an edge node. */
    private FollowUp.@Nullable Source followUps;

    /** True while the running transaction or script has only read. */
    private boolean unitReadOnly;

    private int depth;

    /** Execution time of the retried command before it blocked. */
    private long spentBeforeNs;

    Dispatcher(
            NodeEnvironment env,
            Dataset dataset,
            ExecutionState execution,
            NodeRole role,
            AccessControl access,
            CommandTable commands,
            CommandChecks checks,
            Connections connections,
            CallListeners callListeners,
            Expiry expiry,
            MemoryCheck memoryCheck) {
        this.env = env;
        this.dataset = dataset;
        this.execution = execution;
        this.role = role;
        this.commands = commands;
        this.checks = checks;
        this.callListeners = callListeners;
        this.expiry = expiry;
        this.memoryCheck = memoryCheck;
        clients = new Clients(env, dataset, execution, access, commands, connections, expiry, memoryCheck, this);
        blockedClients = clients.blockedClients();
        monitors = clients.monitors();
        stats = env.stats();
        outOfMemoryHandler = new OutOfMemoryHandler(env, dataset);
        capture = new RequestCapture(env, role);
        propagationErrors = new PropagationErrors(env);
    }

    /**
     * Replaces the request faults and journals, and creates the interceptor if necessary.
     *
     * @param libraries returns the name of a client's library
     */
    public void setRequestRules(RequestRules rules, Function<Connection, String> libraries) {
        capture.setRules(rules, libraries);
        if (interceptor != null) {
            interceptor.setRules(rules);
            removeIdleInterceptor();
        } else if (!rules.rules().isEmpty()) {
            interceptor = new RequestInterceptor(env, dataset, this, blockedClients, rules);
        }
    }

    FollowUp.@Nullable Source followUps() {
        return followUps;
    }

    public void setFollowUps(FollowUp.Source source) {
        followUps = source;
    }

    /** Starts recording client requests. */
    public RequestRecorder record(NodeRecorder node) {
        RequestRecorder recorder = new RequestRecorder(node, execution, role, env, dataset);
        capture.setRecorder(recorder);
        return recorder;
    }

    /** Returns the blocked requests, or an empty list without a journal. */
    public List<JournalRecord> blockedRequests() {
        RequestJournal journal = capture.journal();
        return journal == null ? List.of() : journal.blocked(blockedClients);
    }

    RequestCapture capture() {
        return capture;
    }

    Clients clients() {
        return clients;
    }

    void removeIdleInterceptor() {
        if (interceptor != null && interceptor.isIdle()) {
            interceptor = null;
        }
    }

    @Nullable
    RequestInterceptor interceptor() {
        return interceptor;
    }

    /** Returns the wall time, which is frozen for the commands of a transaction or script. */
    long nowUs() {
        return depth > 1 ? env.time().unitUs() : env.clock().nowUs();
    }

    /** Returns the client whose own command is running, or null inside a script or outside any command. */
    public @Nullable Connection directClient() {
        return depth > 0 && calls.get(depth - 1).request().caller().isNested() ? null : execution.running;
    }

    /** Drops the cached calls that refer to a closed client. */
    void removeClient(Connection client) {
        for (int i = calls.size() - 1; i >= depth; i--) {
            if (calls.get(i).request().client() == client) {
                calls.remove(i);
            }
        }
    }

    /** Returns true if the client is running a top-level read-only command, which can safely be retried. */
    boolean isRetryable(Connection client) {
        if (depth != 1 || execution.running != client) {
            return false;
        }
        Request request = calls.get(0).request();
        int flags = request.command().flags;
        return request.caller() == client.caller
                && (flags & (CommandFlag.READONLY | CommandFlag.NOSCRIPT)) == CommandFlag.READONLY;
    }

    boolean isBusy() {
        return depth > 0;
    }

    /**
     * Checks and runs one request.
     *
     * @param retry true if the request is retried after blocking
     */
    void process(Connection client, Args args, boolean retry) {
        Command command = null;
        boolean outOfMemory = false;
        try {
            command = commands.find(args, client.caller);
        } catch (OutOfMemoryError e) { // the first use of a command creates its group
            if (client.kind() == Caller.Kind.MASTER) {
                throw e; // a full resync repairs the data
            }
            outOfMemory = true;
        }
        if (command == null && !outOfMemory && followUps != null && unwrap(followUps, client, args)) {
            return;
        }
        if (command == null && isAttack(args)) {
            env.log()
                    .fault("Possible SECURITY ATTACK detected. Client " + client.remoteAddress()
                            + " sent a POST or Host: command. Connection aborted.");
            client.kill();
            return;
        }
        Connection outer = execution.running;
        execution.running = client;
        int start = client.out.length();
        client.mutedFromBytes = start;
        int database = client.session.database();
        boolean blocked = false;
        if (!retry) {
            capture.onArrival(client);
        }
        if (interceptor != null && interceptor.intercept(client, command, args, retry)) {
            blocked = client.blocking != null;
        } else if (outOfMemory) {
            reject(client, null, Rejection.of(CommandError.outOfMemory().text()));
        } else if (command == null) {
            client.lastCommand = null;
            if (client.kind() == Caller.Kind.MASTER) {
                propagationErrors.stopBefore(client, null, args.text(0), "");
            }
            boolean container = commands.find(args.buffer(), args.offset(0), args.length(0)) != null;
            reject(
                    client,
                    null,
                    deniesEarly(client)
                            ? CallerChecks.NOAUTH
                            : Rejection.unknown(args, container, env.config().profile()));
            capture.onUnsupported(args);
            if (interceptor != null) {
                interceptor.afterUnknown(client, args, container);
            }
        } else {
            if (client.lastCommand != command) {
                client.lastCommand = command;
            }
            blocked = checkAndRun(client, command, args, retry);
        }
        execution.running = outer;
        finish(client, command, args, start, blocked);
        if (client.failedCommand != null) { // no blocked client may see the data before the undo
            client.session.setDatabase(database);
        } else if (outer == null && depth == 0) {
            blockedClients.serve();
        }
    }

    /** Runs or rejects a request that wraps another. Returns false for any other request. */
    private boolean unwrap(FollowUp.Source source, Connection client, Args args) {
        FollowUp followUp;
        try {
            followUp = client.requiresAuth() ? null : source.unwrap(client, args);
        } catch (CommandError e) {
            int start = client.out.length();
            client.mutedFromBytes = start;
            reject(client, null, Rejection.of(e.text()));
            finish(client, null, args, start, false);
            return true;
        }
        if (followUp != null) {
            client.session.followUp = followUp;
            process(client, followUp.request, false);
        }
        return followUp != null;
    }

    /** Retries a blocked command. */
    void retry(BlockingState state, Args args) {
        spentBeforeNs = state.spentNs;
        try {
            process(state.client, args, true);
        } finally {
            spentBeforeNs = 0;
        }
    }

    /** Returns true if the client is now blocked. */
    private boolean checkAndRun(Connection client, Command command, Args args, boolean retry) {
        EngineCall call = nextCall(client.caller, command, args, retry);
        Rejection rejection = retry || command.acceptsArgCount(args.count())
                ? checks.run(call.request())
                : arityRejection(client, command);
        if (rejection == Rejection.POSTPONED) {
            boolean unread = (!retry || client.unread) && execution.blocksRequests();
            blockedClients.postpone(client, command, retry ? args : args.detach(), unread);
            return true;
        }
        if (rejection != null) {
            reject(client, command, rejection);
            if (!command.acceptsArgCount(args.count())) {
                capture.onUnsupported(args);
            }
            if (command.trait == CommandTrait.EXEC && !rejection.isRedirect()) {
                feedMonitors(call.request()); // monitors that saw MULTI must see the transaction end
            }
            return false;
        }
        if (client.session.inTransaction() && isQueued(command.trait)) {
            client.session.transaction.add(command, args, call.request().flags());
            client.out.raw("+QUEUED\r\n");
            return false;
        }
        return run(call, client.caller.canBlock()) == Outcomes.WAITING;
    }

    private Rejection arityRejection(Connection client, Command command) {
        return deniesEarly(client) && !command.has(CommandFlag.NO_AUTH)
                ? CallerChecks.NOAUTH
                : Rejection.arity(command);
    }

    private boolean deniesEarly(Connection client) {
        return client.requiresAuth() && env.config().profile().has(AdminFeature.EARLY_NOAUTH);
    }

    /** Returns true if a transaction queues such a command. */
    static boolean isQueued(CommandTrait trait) {
        return switch (trait) {
            case EXEC, DISCARD, MULTI, WATCH, QUIT, RESET -> false;
            default -> true;
        };
    }

    /** Replies with the rejection and aborts any open transaction. */
    void reject(Connection client, @Nullable Command command, Rejection rejection) {
        Denial denial = rejection.denial();
        if (denial != null) {
            callListeners.notifyDenied(
                    client, client.session.inTransaction() ? Denial.Context.MULTI : Denial.Context.TOPLEVEL, denial);
        }
        boolean exec = command != null && command.trait == CommandTrait.EXEC;
        if (exec) {
            dataset.watchedKeys().discard(client);
        } else {
            client.session.transaction.abort();
        }
        if (command != null) {
            command.rejected++;
        }
        client.completedAtRejection = client.completedCommands;
        replyError(client, env.explain(rejection.textFor(exec)));
        if (client.kind() == Caller.Kind.MASTER) {
            if (command != null) {
                propagationErrors.stopBefore(client, command, command.name(), rejection.text());
            }
            propagationErrors.fromMaster(client, command, rejection.textFor(exec));
            capture.onSkipped(client);
        }
    }

    private void finish(Connection client, @Nullable Command command, Args args, int start, boolean blocked) {
        if (client.isMuted()) {
            client.out.truncate(Math.min(client.mutedFromBytes, client.out.length()));
        }
        int end = client.out.length();
        if (!blocked) {
            client.session.endOfCommand(command);
        }
        client.appendPushes();
        client.markPending();
        if (!blocked) {
            capture.onReply(client, command, args, start, end);
            if (interceptor != null) {
                interceptor.afterReply(client, start, end);
            }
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
        if (interceptor != null && interceptor.interceptNested(caller, command, args)) {
            return;
        }
        try {
            run(nextCall(caller, command, args, false), false);
        } catch (OutOfMemoryError e) {
            abortNestedOnOutOfMemory(e);
            throw e;
        }
    }

    /** Resumes the suspended command of a parked client. Returns true if it has finished. */
    boolean resume(Connection client, BooleanSupplier step) {
        assert depth == 0;
        long startNs = execution.lastCallNs;
        execution.running = client;
        depth = 1;
        boolean ended;
        try {
            ended = step.getAsBoolean();
            if (ended) {
                FollowUp.run(this, client);
            }
        } finally {
            depth = 0;
            execution.running = null;
        }
        execution.lastCallNs = env.clock().monotonicNs();
        if (client.blocking != null) {
            client.blocking.spentNs += execution.lastCallNs - startNs;
        }
        if (ended) {
            dataset.propagation().takePropagated(); // earlier propagation does not belong to this client
            dataset.propagation().end(true);
            progress.markPropagated();
            if (dataset.propagation().takePropagated()) {
                client.setLastWriteOffset(role.replicationOffset());
            }
        }
        return ended;
    }

    /** Runs one check for a nested command. Returns the rejection or null. */
    @Nullable
    Rejection check(CommandCheck.Stage stage, Caller caller, Command command, Args args) {
        return checks.run(nextCall(caller, command, args, false).request(), stage);
    }

    /**
     * Abandons the current request after heap exhaustion and closes its client. Rethrows the error if a command is
     * still running or a value may be partially modified.
     */
    void abortOnOutOfMemory(OutOfMemoryError error) {
        if (depth > 0 || progress.isPartial()) {
            throw error;
        }
        Connection client = execution.running;
        execution.running = null;
        if (!progress.isPropagated()) {
            dataset.propagation().discard();
            dataset.forceFullResync();
            progress.markPropagated();
        }
        if (client != null) {
            client.kill();
        }
    }

    /**
     * Handles heap exhaustion in a nested call. A script can catch the error and continue, so a partial write crashes
     * the node and an unpropagated one forces a full resync.
     */
    private void abortNestedOnOutOfMemory(OutOfMemoryError error) {
        if (progress.isPartial()) {
            throw new IllegalStateException("Out of memory during a write; the data may be inconsistent", error);
        } else if (!progress.isPropagated()) {
            dataset.forceFullResync();
        }
    }

    private EngineCall nextCall(Caller caller, Command command, Args args, boolean retry) {
        while (depth >= calls.size()) {
            calls.add(new EngineCall(
                    env,
                    dataset,
                    execution,
                    expiry,
                    this,
                    clients,
                    blockedClients,
                    new Request(caller, command, args)));
        }
        EngineCall call = calls.get(depth);
        call.request().set(caller, command, args, retry);
        return call;
    }

    private CallOutcome run(EngineCall call, boolean mayBlock) {
        Request request = call.request();
        if (depth == 0 && runsNestedCommands(request.command())) {
            memoryCheck.beginUnit(); // before any state changes, because this can run out of memory too
        }
        depth++;
        boolean outermost = depth == 1;
        RespWriter out = request.caller().out();
        long startNs = execution.lastCallNs;
        int start = out.length();
        boolean writes = (request.command().flags & CommandFlag.WRITE) != 0;
        boolean wasTruncated = out.isOverflowed();
        if (outermost) {
            unitReadOnly = runsNestedCommands(request.command());
            if (unitReadOnly) {
                env.time().beginUnit();
            }
            dataset.propagation()
                    .takePropagated(); // earlier propagation, such as expiry, does not belong to this client
        } else {
            unitReadOnly &= (request.command().flags & CommandFlag.READONLY) != 0;
        }
        if (writes) {
            capture.beforeWrite(request);
            progress.markStarted();
        }
        call.begin(mayBlock);
        CallOutcome outcome;
        try {
            outcome = writes && dataset.guard() != null
                    ? runGuarded(call, dataset.guard())
                    : request.command().run(call);
            if (outermost
                    && unitReadOnly
                    && out.isOverflowed()
                    && !wasTruncated) { // only reads have run, so the whole reply can be replaced
                throw CommandError.outOfMemory();
            }
        } catch (CommandError e) {
            out.truncate(start);
            outcome = clients.largeReplies().tryPostpone(call, e)
                    ? Outcomes.WAITING
                    : call.reply().error(env.explain(e.text()));
        } catch (OutOfMemoryError e) {
            out.truncate(start);
            env.memory().await();
            outcome = call.reply()
                    .error(env.explain(outOfMemoryHandler.handle(call, e).text()));
        } finally {
            depth--;
        }
        if (writes) {
            progress.markApplied();
        }
        if (followUps != null) {
            followUp(call, outermost && outcome != Outcomes.WAITING);
        }
        execution.lastCallNs = env.clock().monotonicNs();
        long spentNs = execution.lastCallNs - startNs + (outermost ? spentBeforeNs : 0);
        BlockingState state = request.client().blocking;
        boolean replied = outcome != Outcomes.WAITING; // a blocked command is counted when it gets its reply
        if (replied && recordStats(call, start, spentNs)) {
            onError(request, start, outermost);
        }
        capture.onCommand(request, replied ? start : -1, outermost, writes && call.hasChangedData());
        if (replied) {
            request.client().completedCommands++;
            for (CallListener listener : callListeners.all()) {
                listener.onCompleted(request.client(), request.command(), request.args(), spentNs);
            }
            if (interceptor != null) {
                interceptor.afterCommand(request.client(), request.command(), request.args());
            }
        } else if (state != null) {
            state.saveCommand(request.command(), request.args(), spentNs);
            for (CallListener listener : callListeners.all()) {
                listener.onBlocked(request.client(), request.command(), request.args());
            }
        }
        boolean unseen = !request.isRetry() || request.client().unread;
        if (unseen && (request.command().flags & CommandFlag.SKIP_MONITOR) == 0) {
            feedMonitors(request); // a retried command was already shown when it blocked
        }
        propagate(call, outermost);
        return outcome;
    }

    private static CallOutcome runGuarded(EngineCall call, KeyGuard guard) {
        Runnable check = guard.beforeWrite(call);
        CallOutcome outcome = call.command().run(call);
        if (check != null) {
            check.run();
        }
        return outcome;
    }

    private void followUp(EngineCall call, boolean endsUnit) {
        Connection client = call.request().client();
        if (call.hasChangedData()) {
            FollowUp.onChange(client);
        }
        if (endsUnit) {
            depth++;
            try {
                FollowUp.run(this, client);
            } finally {
                depth--;
            }
        }
    }

    private static boolean runsNestedCommands(Command command) {
        return command.trait == CommandTrait.EXEC || command.trait == CommandTrait.SCRIPT;
    }

    void feedMonitors(Request request) {
        if (!monitors.isEmpty() && !execution.isForked()) {
            monitors.feed(
                    request.caller(),
                    request.command(),
                    request.args(),
                    env.clock().nowUs());
        }
    }

    /** Updates the statistics of a call that has ended. Returns true if its reply is an error. */
    private boolean recordStats(EngineCall call, int start, long spentNs) {
        RespWriter out = call.caller().out();
        if (depth > 0 && calls.get(depth - 1).isDelegating()) {
            return recordError(out, start, call.isErrorCounted());
        }
        return recordStats(call.command(), out, start, spentNs, call.isErrorCounted());
    }

    private boolean recordStats(Command command, RespWriter out, int start, long spentNs, boolean counted) {
        command.calls++;
        command.recordDuration(spentNs, env.settings().latencyTracking);
        stats.commandsProcessed++;
        boolean failed = recordError(out, start, counted);
        if (failed) {
            command.failed++;
        }
        return failed;
    }

    private boolean recordError(RespWriter out, int start, boolean counted) {
        boolean failed = out.length() > start && out.buffer()[start] == '-';
        if (failed && !counted) {
            countError(out, start);
        }
        return failed;
    }

    private void onError(Request request, int start, boolean outermost) {
        capture.onError(request, start, outermost);
        if (request.caller().kind() == Caller.Kind.MASTER && !request.caller().isNested()) {
            String error = errorText(request.caller().out(), start);
            Command command = request.command();
            propagationErrors.stopBefore(request.client(), command, command.name(), error);
            propagationErrors.fromMaster(request.client(), request.client().lastCommand, error);
        }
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
        stats.countError(named ? Bytes.text(buffer, start + 1, end - start - 1) : "ERR");
    }

    private void propagate(EngineCall call, boolean outermost) {
        Propagation propagation = dataset.propagation();
        Request request = call.request();
        FailedCommand failed = request.client().failedCommand;
        if (failed != null) {
            if (runsNestedCommands(request.command()) || call.hasChangedData()) {
                request.client().failedCommand = failed.withUndo();
            }
            propagation.discard();
            progress.markPropagated();
            return;
        }
        call.propagate(propagation, outermost, !outermost && !request.session().inTransaction());
        if (!outermost) {
            return;
        }
        propagation.end(!request.command().has(CommandFlag.TOUCHES_ARBITRARY_KEYS));
        progress.markPropagated();
        if (propagation.takePropagated() && request.caller().kind() != Caller.Kind.MASTER) {
            request.client().setLastWriteOffset(role.replicationOffset());
        }
    }

    /** Writes the reply of a blocked command that ends without a retry. */
    void replyToBlocked(BlockingState state, Runnable reply) {
        Connection client = state.client;
        int start = client.out.length();
        reply.run();
        if (state.command != null && state.args != null) {
            recordStats(state.command, client.out, start, state.spentNs, state.errorCounted);
            client.completedCommands++;
            for (CallListener listener : callListeners.all()) {
                listener.onUnblocked(client, state.command, state.args, state.spentNs);
            }
        }
        if (client.isMuted()) {
            client.out.truncate(start);
        }
        int end = client.out.length();
        client.session.endOfCommand(state.command);
        client.appendPushes();
        client.markPending();
        if (state.args != null) {
            capture.onReply(client, state.command, state.args, start, end);
        }
        if (interceptor != null && state.command != null && state.args != null) {
            interceptor.afterCommand(client, state.command, state.args);
            interceptor.afterReply(client, start, end);
        }
    }

    /** Runs the last part of a parked command, and turns its failure into an error reply. */
    void continueCall(BlockingState state, Consumer<Call> rest) {
        Command command = Objects.requireNonNull(state.command);
        EngineCall call = nextCall(state.client.caller, command, Objects.requireNonNull(state.args), true);
        RespWriter out = state.client.out;
        int start = out.length();
        depth++;
        call.begin(false);
        try {
            rest.accept(call);
        } catch (CommandError e) {
            out.truncate(start);
            out.error(env.explain(e.text()));
        } catch (OutOfMemoryError _) {
            out.truncate(start);
            env.memory().await();
            out.error(env.explain(CommandError.outOfMemory().text()));
        } finally {
            depth--;
        }
        followUp(call, true);
        propagate(call, true); // a lookup may have expired keys
    }

    /** Writes and counts an error reply outside any command. */
    void replyError(Connection client, String error) {
        int start = client.out.length();
        client.out.error(error);
        countError(client.out, start);
        client.markPending();
    }
}
