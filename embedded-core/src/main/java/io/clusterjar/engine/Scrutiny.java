package io.clusterjar.engine;

import io.clusterjar.base.Bytes;
import io.clusterjar.command.CommandTrait;
import io.clusterjar.net.StreamPlane;
import io.clusterjar.protocol.Args;
import io.clusterjar.protocol.RespWriter;
import io.clusterjar.requests.Deed;
import io.clusterjar.requests.Exchange;
import io.clusterjar.requests.Exchange.Source;
import io.clusterjar.requests.ExchangeLog;
import io.clusterjar.requests.KilledInTurn;
import io.clusterjar.requests.Moment;
import io.clusterjar.requests.Trap;
import io.clusterjar.requests.Watchlist;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Applies request faults and records the journal for client connections. Exists only while a test uses either.
 * Replication links and in-process calls are not intercepted.
 *
 * <p>A request is intercepted twice: on arrival, before any check, and after each command has run. The commands of a
 * transaction or script are also intercepted when they run.
 */
final class Scrutiny {
    private static final int MAX_REPLY_BYTES = 1024;

    private final Engine engine;
    private final Function<Connection, String> libraries;
    /** Start of recording. Earlier requests have no arrival time. */
    private final long beganNs;
    /** Arrival time of the last request. */
    private long lastNs;

    private Watchlist wanted;
    /** Actions that wait for their client's reply to be written. */
    private final List<Due> due = new ArrayList<>();
    /** Actions to run after replication, before replies are sent. */
    private final List<Deed> beforeReplies = new ArrayList<>();

    /** Actions to run after replies are sent. */
    private final List<Deed> afterReplies = new ArrayList<>();

    private record Due(Connection client, Deed deed) {}

    Scrutiny(Engine engine, Watchlist wanted, Function<Connection, String> libraries) {
        this.engine = engine;
        this.wanted = wanted;
        this.libraries = libraries;
        beganNs = wanted.nowNs().getAsLong();
    }

    /** Replaces the rules. Delays caused by removed rules are cancelled. */
    void want(Watchlist newWanted) {
        wanted = newWanted;
        for (Blocking wait : engine.waiters().all()) {
            List<Trap> left =
                    wait.delays.stream().filter(wanted.traps()::contains).toList();
            if (left.size() < wait.delays.size()) {
                long lessMs = durationMs(wait.delays) - durationMs(left);
                wait.delays = left;
                engine.waiters().waitLess(wait, lessMs);
            }
        }
    }

    private static long durationMs(List<Trap> delays) {
        long durationMs = 0;
        for (Trap trap : delays) {
            durationMs += trap.deed() instanceof Deed.Delay delay ? delay.durationMs() : 0;
        }
        return durationMs;
    }

    /** Returns true if there are no rules, journals or pending actions. */
    boolean isIdle() {
        due.removeIf(one -> one.client().closed);
        return wanted.isEmpty() && due.isEmpty() && beforeReplies.isEmpty() && afterReplies.isEmpty();
    }

    private static boolean isMet(Connection client) {
        return client.kind() == Caller.Kind.CLIENT
                && client.stream() != null
                && client.stream().plane() == StreamPlane.CLIENT;
    }

    // ---- before execution

    /** Intercepts a request before any check. Returns true if a fault answered, delayed or dropped it. */
    boolean meets(Connection client, @Nullable Command command, Args args, boolean again) {
        if (!isMet(client)) {
            return false;
        }
        if (client.delayed) {
            return client.decided != null && carryOut(client.decided, client, command, args);
        }
        if (again) {
            return false;
        }
        lastNs = Math.max(lastNs + 1, wanted.nowNs().getAsLong()); // strictly increasing, even on a frozen clock
        client.askedNs = lastNs;
        if (wanted.traps().isEmpty()) {
            return false;
        }
        boolean queued = client.session.inTransaction() && command != null && Dispatcher.isQueued(command.trait);
        MetRequest request = new MetRequest(wanted.node(), client, command, args);
        List<Trap> delays = new ArrayList<>();
        Deed decided = null;
        for (Trap trap : wanted.traps()) {
            Deed deed = trap.deed();
            boolean later = deed.at() != Moment.BEFORE_COMMAND || queued && deed instanceof Deed.Answer;
            if (later || !trap.springs(request)) {
                continue;
            }
            if (deed instanceof Deed.Delay) {
                delays.add(trap);
            } else if (deed instanceof Deed.Act act) {
                act.action().run();
            } else if (decided == null) {
                decided = deed;
            }
        }
        delays.retainAll(wanted.traps()); // a callback may have removed a rule
        if (!delays.isEmpty()) {
            client.decided = decided;
            engine.waiters().delay(client, command, args, delays, durationMs(delays));
            return true;
        }
        return decided != null && carryOut(decided, client, command, args);
    }

    private boolean carryOut(Deed deed, Connection client, @Nullable Command command, Args args) {
        if (deed instanceof Deed.Drop) {
            client.closeAfterReply();
        } else if (deed instanceof Deed.Crash crash) {
            log(client, Source.CLIENT, command, args, client.out, client.out.length(), client.out.length());
            throw new KilledInTurn(crash.at());
        } else if (deed instanceof Deed.Answer answer) {
            if (command != null && command.trait == CommandTrait.EXEC) {
                engine.watches().discard(client);
            }
            answer.reply().accept(client.out);
        } else {
            engine.dispatcher().refuse(client, command, Refusal.elsewhere(errorOf(deed, client, command, args)));
        }
        return true;
    }

    private String errorOf(Deed deed, Connection client, @Nullable Command command, Args args) {
        if (deed instanceof Deed.Redirect redirect) {
            int slot = Math.max(0, new MetRequest(wanted.node(), client, command, args).slot());
            return redirect.code() + " " + slot + " "
                    + client.translate(redirect.to().get());
        }
        return ((Deed.Refuse) deed).error();
    }

    /**
     * Intercepts a command of a transaction or script. Returns true if a fault wrote its reply. A queued command was
     * already intercepted on arrival, so only stubbed replies apply to it here.
     */
    boolean answers(Caller caller, Command command, Args args) {
        Connection client = caller.client();
        if (wanted.traps().isEmpty() || !isMet(client)) {
            return false;
        }
        MetRequest request = new MetRequest(wanted.node(), client, command, args);
        Deed decided = null;
        for (Trap trap : wanted.traps()) {
            Deed deed = trap.deed();
            boolean error = deed instanceof Deed.Refuse || deed instanceof Deed.Redirect;
            if ((deed instanceof Deed.Answer || error && caller.isWithin()) && trap.springs(request)) {
                decided = decided == null ? deed : decided;
            }
        }
        if (decided == null) {
            return false;
        }
        int start = caller.out().length();
        if (decided instanceof Deed.Answer answer) {
            answer.reply().accept(caller.out());
        } else {
            caller.out().error(errorOf(decided, client, command, args));
        }
        log(
                client,
                sourceOf(caller),
                command,
                args,
                caller.out(),
                start,
                caller.out().length());
        return true;
    }

    // ---- after execution

    /**
     * Called after a command has run.
     *
     * @param start the offset of its reply
     * @param inner true inside a transaction or script
     */
    void ran(Caller caller, Command command, Args args, int start, boolean inner) {
        Connection client = caller.client();
        if (!isMet(client)) {
            return;
        }
        if (inner) {
            log(
                    client,
                    sourceOf(caller),
                    command,
                    args,
                    caller.out(),
                    start,
                    caller.out().length());
        }
        if (wanted.traps().isEmpty()) {
            return;
        }
        MetRequest request = new MetRequest(wanted.node(), client, command, args);
        for (Trap trap : wanted.traps()) {
            if (trap.deed().at() != Moment.BEFORE_COMMAND && trap.springs(request)) {
                due.add(new Due(client, trap.deed()));
            }
        }
    }

    /**
     * Called when a request's reply has been written but not sent.
     *
     * @param end the end of the reply, which push messages may follow
     */
    void answered(Connection client, @Nullable Command command, Args args, int start, int end) {
        if (!isMet(client)) {
            return;
        }
        log(client, Source.CLIENT, command, args, client.out, start, end);
        if (due.isEmpty()) {
            return;
        }
        List<Due> now = List.copyOf(due);
        due.removeIf(one -> one.client() == client || one.client().closed);
        for (Due one : now) {
            Deed deed = one.deed();
            if (one.client() != client) {
                continue;
            }
            if (!(deed instanceof Deed.Act)) {
                client.out.truncate(kept(deed.at(), start, end, client.out.length()));
                client.closeAfterReply(); // run no further requests
            }
            if (!(deed instanceof Deed.Drop)) {
                switch (deed.at()) {
                    case BEFORE_REPLY -> beforeReplies.add(deed);
                    case WITHIN_REPLY, AFTER_REPLY -> afterReplies.add(deed);
                    default -> carryOut(deed);
                }
            }
        }
    }

    private static void carryOut(Deed deed) {
        if (deed instanceof Deed.Act act) {
            act.action().run();
        } else {
            throw new KilledInTurn(deed.at());
        }
    }

    /** Returns how many bytes of the output the client receives. */
    private static int kept(Moment at, int start, int end, int all) {
        return switch (at) {
            case WITHIN_REPLY -> Math.min(all, start + (end - start) / 2);
            case AFTER_REPLY -> all;
            default -> Math.min(all, start);
        };
    }

    /** Called after replication, before replies are sent. */
    void beforeReplies() {
        if (!beforeReplies.isEmpty()) {
            List<Deed> now = List.copyOf(beforeReplies);
            beforeReplies.clear();
            now.forEach(Scrutiny::carryOut);
        }
    }

    /** Called after replies are written to their streams. They are delivered even if the node crashes now. */
    void afterReplies() {
        if (!afterReplies.isEmpty()) {
            List<Deed> now = List.copyOf(afterReplies);
            afterReplies.clear();
            for (Deed deed : now) {
                if (deed instanceof Deed.Act act) {
                    engine.timers().after(0, act.action());
                } else {
                    carryOut(deed);
                }
            }
        }
    }

    // ---- journal

    private static Source sourceOf(Caller caller) {
        return caller.isWithin() ? Source.SCRIPT : Source.TRANSACTION;
    }

    /** Records a request whose reply is in {@code out} from {@code start} to {@code end}. */
    private void log(
            Connection client,
            Source source,
            @Nullable Command command,
            Args args,
            RespWriter out,
            int start,
            int end) {
        if (wanted.logs().isEmpty()) {
            return;
        }
        byte[] reply = Arrays.copyOfRange(out.buffer(), start, Math.min(end, start + MAX_REPLY_BYTES));
        Exchange exchange = exchange(client, source, command, args, reply);
        for (ExchangeLog log : wanted.logs()) {
            log.add(exchange);
        }
    }

    /** Returns the blocked requests in the order in which they blocked. */
    List<Exchange> waiting() {
        List<Exchange> found = new ArrayList<>();
        for (Blocking wait : engine.waiters().all()) {
            if (isMet(wait.client) && wait.args != null) {
                found.add(exchange(wait.client, Source.CLIENT, wait.command, wait.args, Bytes.EMPTY));
            }
        }
        return found;
    }

    private Exchange exchange(Connection client, Source source, @Nullable Command command, Args args, byte[] reply) {
        MetRequest request = new MetRequest(wanted.node(), client, command, args);
        long askedNs = Math.max(beganNs, client.askedNs);
        return new Exchange(
                askedNs,
                Math.max(0, wanted.nowNs().getAsLong() - askedNs),
                wanted.node(),
                engine.isReplica(),
                source,
                client.id(),
                request.clientName(),
                libraries.apply(client),
                request.place(),
                request.command(),
                request.reads(),
                request.writes(),
                request.words(),
                request.keys(),
                request.slot(),
                reply);
    }
}
