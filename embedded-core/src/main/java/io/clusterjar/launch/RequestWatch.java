package io.clusterjar.launch;

import io.clusterjar.base.Bytes;
import io.clusterjar.net.StreamPlane;
import io.clusterjar.net.virtual.DelegatedFault;
import io.clusterjar.net.virtual.LinkId;
import io.clusterjar.net.virtual.Links;
import io.clusterjar.requests.Asked;
import io.clusterjar.requests.Deed;
import io.clusterjar.requests.Exchange;
import io.clusterjar.requests.ExchangeLog;
import io.clusterjar.requests.ReplyText;
import io.clusterjar.requests.RequestFilter;
import io.clusterjar.requests.Trap;
import io.clusterjar.requests.Watchlist;
import io.clusterjar.timeline.Recorder;
import io.clusterjar.timeline.TimelineLane;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Holds a deployment's request faults and journals, and installs them on every incarnation of its nodes. The network
 * lists and heals the faults. Changed at safepoints.
 */
public final class RequestWatch {
    private static final String PLANE = "client ";

    private static final long NANOS_PER_MILLI = 1_000_000;

    private final Launcher launcher;
    private final boolean journal;
    private final List<Trap> traps = new ArrayList<>();
    /**
     * The active journals and their readers. The references are weak, because a test may drop a journal without closing
     * it.
     */
    private final Map<ExchangeLog, WeakReference<Object>> logs = new LinkedHashMap<>();

    private Consumer<Member> whenKilled = member -> {};

    /**
     * An installed request rule.
     *
     * @param fault removes the rule when closed
     * @param killed the last incarnation that the rule killed, by node
     */
    public record SetTrap(Trap trap, DelegatedFault fault, Map<Member, Integer> killed) {
        /** Returns true if the node is down because of this rule. */
        public boolean hasKilled(Member member) {
            return member.isDown() && killed.getOrDefault(member, 0) == member.life();
        }
    }

    RequestWatch(Launcher launcher, boolean journal) {
        this.launcher = launcher;
        this.journal = journal;
    }

    /** Returns true if requests are recorded from the start. */
    public boolean keepsJournal() {
        return journal;
    }

    /** Returns a request's arrival time in epoch milliseconds. */
    public long wallMs(Exchange exchange) {
        return (launcher.world().time().epochNs() + exchange.atNs()) / NANOS_PER_MILLI;
    }

    /** Sets the listener for nodes that a rule kills. It is called on the node's loop. */
    public void whenKilled(Consumer<Member> hears) {
        whenKilled = hears;
    }

    void killed(Member member) {
        whenKilled.accept(member);
    }

    /**
     * Installs a rule that applies {@code action} to the matching requests numbered {@code first} to {@code last},
     * counting from 1.
     */
    public SetTrap set(RequestFilter filter, long first, long last, Deed deed, Links links, String description) {
        SetTrap[] made = new SetTrap[1];
        launcher.atSafepoint(() -> {
            @Nullable DelegatedFault[] fault = new DelegatedFault[1];
            Map<Member, Integer> killed = new ConcurrentHashMap<>(); // never iterated
            Trap trap = new Trap(filter, first, last, deed, request -> {
                Objects.requireNonNull(fault[0])
                        .met(new LinkId(request.place(), request.node(), StreamPlane.CLIENT), text(request));
                if (deed instanceof Deed.Crash) {
                    launcher.members().stream()
                            .filter(member -> member.name().equals(request.node()))
                            .forEach(member -> killed.put(member, member.life()));
                }
            });
            DelegatedFault begun = launcher.world()
                    .network()
                    .delegate(
                            links,
                            () -> {
                                traps.remove(trap);
                                tellAll();
                            },
                            description);
            fault[0] = begun;
            traps.add(trap);
            tellAll();
            made[0] = new SetTrap(trap, begun, killed);
        });
        return made[0];
    }

    private static String text(Asked request) {
        String command = PLANE + request.command().toUpperCase(Locale.ROOT).replace('|', ' ');
        return request.keys().isEmpty()
                ? command
                : command + " " + Bytes.text(request.keys().get(0));
    }

    /** Records all requests in {@code log} until {@link #end} is called or {@code reader} is garbage collected. */
    public void begin(ExchangeLog log, Object reader) {
        launcher.atSafepoint(() -> {
            logs.values().removeIf(other -> other.refersTo(null));
            logs.put(log, new WeakReference<>(reader));
            tellAll();
        });
    }

    /** Removes journals whose readers have been collected. Called at a safepoint. */
    void beginAnew() {
        if (logs.values().removeIf(reader -> reader.refersTo(null))) {
            tellAll();
        }
    }

    public void end(ExchangeLog log) {
        launcher.ifOpen(() -> {
            logs.remove(log);
            tellAll();
        });
    }

    /** Adds a request to the timeline. Thread-safe. */
    public void show(Exchange exchange) {
        Recorder recorder = launcher.recorder();
        recorder.request(
                recorder.lane(exchange.node(), TimelineLane.Type.NODE),
                exchange.place(),
                exchange.tookNs(),
                text(exchange).substring(PLANE.length()) + " -> " + ReplyText.of(exchange.reply()));
    }

    private void tellAll() {
        launcher.members().forEach(this::tell);
    }

    /** Installs the current rules and journals on a node. */
    void tell(Member member) {
        String node = member.name();
        List<Trap> its = traps.stream().filter(trap -> trap.concerns(node)).toList();
        member.watch(new Watchlist(
                node, its, List.copyOf(logs.keySet()), launcher.world().time()::nowNs));
    }
}
