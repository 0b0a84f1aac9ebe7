package io.clusterjar.simulation.plan;

import io.clusterjar.BusMessageType;
import io.clusterjar.CrashMode;
import io.clusterjar.CutMode;
import io.clusterjar.LoadCause;
import io.clusterjar.Moment;
import io.clusterjar.OldAddress;
import io.clusterjar.Plane;
import io.clusterjar.RedisError;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The text form of faults: a verb, selectors, then {@code name=value} options in any order. Times are in milliseconds,
 * except {@code latency} and {@code jitter}, which are in microseconds. Verbs and enum constants are case-insensitive.
 *
 * <pre>
 * cut node-1,node-4 rest planes=BUS,REPLICATION mode=RESET way=one
 * cut client(inside) master(cart:42)
 * cut node-1,client(inside) rest
 * ring all
 * bridge node-1,node-2 node-4,node-5
 * slow node-1 rest latency=50000 jitter=10000
 * lossy node-1 node-2,node-3 probability=0.1 planes=REPLICATION
 * flaky master(cart:42) rest up=2000 down=1500
 * narrow all rest bytes=20000
 * slice all rest bytes=3 gap=1 way=one
 * close node-1 rest bytes=4096 share=0.5 planes=CLIENT
 * idle all rest timeout=60000 planes=CLIENT
 * crash minority mode=POWER_LOSS
 * pause node-3
 * relocate master(cart:42) old=SILENT
 * reassign node-1 node-2
 * loading replica(cart:42) cause=FULL_SYNC
 * skew node-2 by=-30000
 * drift node-2 rate=1.2
 * disk node-3 kind=SLOW by=300
 * messages all node-4 types=FAILOVER_AUTH_ACK action=HOLD
 * requests master(cart:42) command=SET key=cart:* nth=3 crash=BEFORE_REPLICATION
 * requests all command=GET error=LOADING
 * requests node-1 delay=300
 * requests node-1,node-2 drop=WITHIN_REPLY
 * failover replica(cart:42) mode=FORCE
 * config node-2,node-3 repl-backlog-size=16384
 * move master(cart:42) from=1200
 * wipe node-6
 * </pre>
 *
 * @since 0.1.0
 */
public final class FaultText {
    private FaultText() {}

    // ---- writing

    static String of(FaultSpec.Partition cut) {
        return "cut " + cut.a() + " " + cut.b() + planes(cut.planes()) + (cut.oneWay() ? " way=one" : "")
                + (cut.mode() == CutMode.BLACKHOLE ? "" : " mode=" + cut.mode());
    }

    static String of(FaultSpec.WeakLink link) {
        return link.weakness().verb() + " " + link.a() + " " + link.b() + " "
                + link.weakness().text() + planes(link.planes());
    }

    static String of(FaultSpec.Crash crash) {
        return "crash " + crash.nodes() + (crash.mode() == CrashMode.PROCESS ? "" : " mode=" + crash.mode());
    }

    static String of(FaultSpec.Messages messages) {
        return "messages " + messages.from() + " " + messages.to() + " types=" + list(messages.types()) + " action="
                + messages.action();
    }

    private static String planes(Set<Plane> planes) {
        return planes.size() == Plane.values().length ? "" : " planes=" + list(planes);
    }

    private static String list(Collection<? extends Enum<?>> names) {
        return names.stream().map(Enum::name).collect(Collectors.joining(","));
    }

    // ---- reading

    /**
     * Parses one fault, without the {@code @<at>+<lasting>} prefix of a step.
     *
     * @throws IllegalArgumentException if the text is malformed
     */
    public static FaultSpec parse(String text) {
        Objects.requireNonNull(text, "text");
        Tokens tokens = new Tokens(text);
        FaultSpec spec = Verb.of(tokens).parser.apply(tokens);
        tokens.checkAllUsed();
        return spec;
    }

    /** The verbs and their parsers. */
    private enum Verb {
        CUT(tokens -> new FaultSpec.Partition(
                tokens.selector(0),
                tokens.selector(1),
                tokens.planes(),
                tokens.oneWay(),
                tokens.enumOption(CutMode.class, "mode", CutMode.BLACKHOLE))),
        RING(tokens -> new FaultSpec.MajoritiesRing(tokens.selector(0))),
        BRIDGE(tokens -> new FaultSpec.Bridge(tokens.selector(0), tokens.selector(1))),
        SLOW(tokens -> tokens.link(new Weakness.Slow(
                Duration.of(tokens.number("latency"), ChronoUnit.MICROS),
                Duration.of(tokens.numberOr("jitter", 0), ChronoUnit.MICROS)))),
        LOSSY(tokens -> tokens.link(new Weakness.Lossy(tokens.decimal("probability")))),
        FLAKY(tokens -> tokens.link(
                new Weakness.Flaky(Duration.ofMillis(tokens.number("up")), Duration.ofMillis(tokens.number("down"))))),
        NARROW(tokens -> tokens.link(new Weakness.Narrow(tokens.number("bytes")))),
        SLICE(tokens ->
                tokens.link(new Weakness.Slice(tokens.integer("bytes"), Duration.ofMillis(tokens.numberOr("gap", 1))))),
        CLOSE(tokens -> tokens.link(new Weakness.CloseAfter(tokens.number("bytes")))),
        IDLE(tokens -> tokens.link(new Weakness.DropIdle(Duration.ofMillis(tokens.number("timeout"))))),
        CRASH(tokens ->
                new FaultSpec.Crash(tokens.selector(0), tokens.enumOption(CrashMode.class, "mode", CrashMode.PROCESS))),
        PAUSE(tokens -> new FaultSpec.Pause(tokens.selector(0))),
        SKEW(tokens -> new FaultSpec.Skew(tokens.selector(0), Duration.ofMillis(tokens.number("by")))),
        DRIFT(tokens -> new FaultSpec.Drift(tokens.selector(0), tokens.decimal("rate"))),
        MESSAGES(tokens -> new FaultSpec.Messages(
                tokens.types(),
                tokens.selector(0),
                tokens.selector(1),
                tokens.enumOption(FaultSpec.Messages.Action.class, "action", null))),
        DISK(tokens -> new FaultSpec.DiskTrouble(
                tokens.selector(0),
                tokens.enumOption(FaultSpec.DiskTrouble.Kind.class, "kind", null),
                Duration.ofMillis(tokens.numberOr("by", 0)))),
        REQUESTS(tokens -> new RequestTrouble(
                tokens.selector(0),
                tokens.option("command", ""),
                tokens.option("key", ""),
                tokens.numberOr("nth", 0),
                tokens.requestAction())),
        FAILOVER(tokens -> new Order.Failover(
                tokens.selector(0), tokens.enumOption(Order.Failover.Mode.class, "mode", Order.Failover.Mode.AGREED))),
        CONFIG(Tokens::setting),
        MOVE(tokens -> new Order.Move(tokens.selector(0), tokens.integer("from"))),
        RELOCATE(tokens -> new Restart.Relocate(
                tokens.selector(0), tokens.enumOption(OldAddress.class, "old", OldAddress.REFUSED))),
        REASSIGN(tokens -> new Restart.Reassign(tokens.selector(0), tokens.selector(1))),
        LOADING(tokens -> new Restart.Loading(
                tokens.selector(0), tokens.enumOption(LoadCause.class, "cause", LoadCause.RESTART))),
        WIPE(tokens -> new Order.Wipe(tokens.selector(0)));

        private final Function<Tokens, FaultSpec> parser;

        Verb(Function<Tokens, FaultSpec> parser) {
            this.parser = parser;
        }

        static Verb of(Tokens tokens) {
            for (Verb verb : values()) {
                if (verb.toString().equals(tokens.verb)) {
                    return verb;
                }
            }
            throw new IllegalArgumentException(
                    "fault=" + tokens.text + ": unknown verb; use one of " + Arrays.toString(values()));
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The tokens of one fault. */
    private static final class Tokens {
        private final String text;
        private final String verb;
        private final List<String> selectors = new ArrayList<>();
        private final Map<String, String> values = new LinkedHashMap<>();
        private int selectorsUsed;

        Tokens(String text) {
            this.text = text;
            String[] parts = text.trim().replaceAll(",\\s+", ",").split("\\s+");
            verb = parts[0].toLowerCase(Locale.ROOT);
            for (int i = 1; i < parts.length; i++) {
                int equals = parts[i].indexOf('=');
                if (equals < 0 || parts[i].contains("(")) {
                    selectors.add(parts[i]);
                } else {
                    values.put(parts[i].substring(0, equals), parts[i].substring(equals + 1));
                }
            }
        }

        Selector selector(int index) {
            if (index >= selectors.size()) {
                throw new IllegalArgumentException("fault=" + text + ": a selector is missing");
            }
            selectorsUsed = Math.max(selectorsUsed, index + 1);
            return Selector.parse(selectors.get(index));
        }

        String option(String name, @Nullable String defaultValue) {
            String value = values.remove(name);
            if (value == null && defaultValue == null) {
                throw new IllegalArgumentException("fault=" + text + ": " + name + "= is missing");
            }
            return value == null ? Objects.requireNonNull(defaultValue) : value;
        }

        long number(String name) {
            try {
                return Long.parseLong(option(name, null));
            } catch (NumberFormatException e) {
                throw new IllegalArgumentException("fault=" + text + ": " + name + "= must be a number", e);
            }
        }

        int integer(String name) {
            long value = number(name);
            if (value != (int) value) {
                throw new IllegalArgumentException("fault=" + text + ": " + name + "=" + value + " is out of range");
            }
            return (int) value;
        }

        long numberOr(String name, long defaultValue) {
            return values.containsKey(name) ? number(name) : defaultValue;
        }

        double decimal(String name) {
            try {
                return Double.parseDouble(option(name, null));
            } catch (NumberFormatException e) {
                throw new IllegalArgumentException("fault=" + text + ": " + name + "= must be a number", e);
            }
        }

        boolean oneWay() {
            String way = option("way", "both");
            if (!way.equals("one") && !way.equals("both")) {
                throw new IllegalArgumentException("fault=" + text + ": way=" + way + " must be one of [one, both]");
            }
            return way.equals("one");
        }

        Set<Plane> planes() {
            return values.containsKey("planes") ? enumSetOption(Plane.class, "planes") : EnumSet.allOf(Plane.class);
        }

        Set<BusMessageType> types() {
            return enumSetOption(BusMessageType.class, "types");
        }

        <E extends Enum<E>> E enumOption(Class<E> kind, String name, @Nullable E defaultValue) {
            return constant(kind, name, option(name, defaultValue == null ? null : defaultValue.name()));
        }

        private <E extends Enum<E>> Set<E> enumSetOption(Class<E> kind, String name) {
            EnumSet<E> constants = EnumSet.noneOf(kind);
            for (String value : option(name, null).split(",")) {
                constants.add(constant(kind, name, value));
            }
            return constants;
        }

        private <E extends Enum<E>> E constant(Class<E> kind, String name, String value) {
            for (E constant : kind.getEnumConstants()) {
                if (constant.name().equalsIgnoreCase(value)) {
                    return constant;
                }
            }
            throw new IllegalArgumentException("fault=" + text + ": " + name + "=" + value + " must be one of "
                    + Arrays.toString(kind.getEnumConstants()));
        }

        FaultSpec link(Weakness weakness) {
            double share = values.containsKey("share") ? decimal("share") : 1;
            boolean oneWay = oneWay();
            Weakness restricted = share == 1 && !oneWay ? weakness : new Weakness.Restricted(weakness, share, oneWay);
            return new FaultSpec.WeakLink(selector(0), selector(1), planes(), restricted);
        }

        RequestTrouble.Happening requestAction() {
            if (values.containsKey("error")) {
                return new RequestTrouble.Happening.Refusal(enumOption(RedisError.class, "error", null));
            } else if (values.containsKey("delay")) {
                return new RequestTrouble.Happening.Delay(Duration.ofMillis(number("delay")));
            } else if (values.containsKey("drop")) {
                return new RequestTrouble.Happening.Drop(enumOption(Moment.class, "drop", null));
            } else if (values.containsKey("crash")) {
                return new RequestTrouble.Happening.Crash(enumOption(Moment.class, "crash", null));
            }
            throw new IllegalArgumentException(
                    "fault=" + text + ": one of error=, delay=, drop= or crash= is required");
        }

        FaultSpec setting() {
            if (values.size() != 1) {
                throw new IllegalArgumentException("fault=" + text + ": exactly one name=value is required");
            }
            String name = values.keySet().iterator().next();
            return new Order.Setting(selector(0), name, option(name, null));
        }

        void checkAllUsed() {
            if (selectorsUsed < selectors.size() || !values.isEmpty()) {
                List<String> unused = new ArrayList<>(selectors.subList(selectorsUsed, selectors.size()));
                unused.addAll(values.keySet());
                throw new IllegalArgumentException("fault=" + text + ": unexpected arguments " + unused);
            }
        }
    }
}
