package io.clusterjar.simulation.plan;

import io.clusterjar.BusMessageType;
import io.clusterjar.CrashMode;
import io.clusterjar.CutMode;
import io.clusterjar.Moment;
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
 * crash minority mode=POWER_LOSS
 * pause node-3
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
        Words words = new Words(text);
        FaultSpec read = Verb.of(words).reader.apply(words);
        words.checkAllTaken();
        return read;
    }

    /** The verbs and their parsers. */
    private enum Verb {
        CUT(words -> new FaultSpec.Partition(
                words.selector(0),
                words.selector(1),
                words.planes(),
                words.oneWay(),
                words.oneOf(CutMode.class, "mode", CutMode.BLACKHOLE))),
        RING(words -> new FaultSpec.MajoritiesRing(words.selector(0))),
        BRIDGE(words -> new FaultSpec.Bridge(words.selector(0), words.selector(1))),
        SLOW(words -> words.link(new Weakness.Slow(
                Duration.of(words.number("latency"), ChronoUnit.MICROS),
                Duration.of(words.numberOr("jitter", 0), ChronoUnit.MICROS)))),
        LOSSY(words -> words.link(new Weakness.Lossy(words.fraction("probability")))),
        FLAKY(words -> words.link(
                new Weakness.Flaky(Duration.ofMillis(words.number("up")), Duration.ofMillis(words.number("down"))))),
        NARROW(words -> words.link(new Weakness.Narrow(words.number("bytes")))),
        CRASH(words -> new FaultSpec.Crash(words.selector(0), words.oneOf(CrashMode.class, "mode", CrashMode.PROCESS))),
        PAUSE(words -> new FaultSpec.Pause(words.selector(0))),
        SKEW(words -> new FaultSpec.Skew(words.selector(0), Duration.ofMillis(words.number("by")))),
        DRIFT(words -> new FaultSpec.Drift(words.selector(0), words.fraction("rate"))),
        MESSAGES(words -> new FaultSpec.Messages(
                words.types(),
                words.selector(0),
                words.selector(1),
                words.oneOf(FaultSpec.Messages.Action.class, "action", null))),
        DISK(words -> new FaultSpec.DiskTrouble(
                words.selector(0),
                words.oneOf(FaultSpec.DiskTrouble.Kind.class, "kind", null),
                Duration.ofMillis(words.numberOr("by", 0)))),
        REQUESTS(words -> new RequestTrouble(
                words.selector(0),
                words.word("command", ""),
                words.word("key", ""),
                words.numberOr("nth", 0),
                words.happening())),
        FAILOVER(words -> new Order.Failover(
                words.selector(0), words.oneOf(Order.Failover.Mode.class, "mode", Order.Failover.Mode.AGREED))),
        CONFIG(Words::setting),
        MOVE(words -> new Order.Move(words.selector(0), words.integer("from"))),
        WIPE(words -> new Order.Wipe(words.selector(0)));

        private final Function<Words, FaultSpec> reader;

        Verb(Function<Words, FaultSpec> reader) {
            this.reader = reader;
        }

        static Verb of(Words words) {
            for (Verb verb : values()) {
                if (verb.toString().equals(words.verb)) {
                    return verb;
                }
            }
            throw new IllegalArgumentException(
                    "fault=" + words.text + ": unknown verb; use one of " + Arrays.toString(values()));
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The tokens of one fault. */
    private static final class Words {
        private final String text;
        private final String verb;
        private final List<String> selectors = new ArrayList<>();
        private final Map<String, String> values = new LinkedHashMap<>();
        private int selectorsTaken;

        Words(String text) {
            this.text = text;
            String[] words = text.trim().replaceAll(",\\s+", ",").split("\\s+");
            verb = words[0].toLowerCase(Locale.ROOT);
            for (int i = 1; i < words.length; i++) {
                int equals = words[i].indexOf('=');
                if (equals < 0 || words[i].contains("(")) {
                    selectors.add(words[i]);
                } else {
                    values.put(words[i].substring(0, equals), words[i].substring(equals + 1));
                }
            }
        }

        Selector selector(int index) {
            if (index >= selectors.size()) {
                throw new IllegalArgumentException("fault=" + text + ": a selector is missing");
            }
            selectorsTaken = Math.max(selectorsTaken, index + 1);
            return Selector.parse(selectors.get(index));
        }

        String word(String name, @Nullable String preset) {
            String value = values.remove(name);
            if (value == null && preset == null) {
                throw new IllegalArgumentException("fault=" + text + ": " + name + "= is missing");
            }
            return value == null ? Objects.requireNonNull(preset) : value;
        }

        long number(String name) {
            try {
                return Long.parseLong(word(name, null));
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

        long numberOr(String name, long preset) {
            return values.containsKey(name) ? number(name) : preset;
        }

        double fraction(String name) {
            try {
                return Double.parseDouble(word(name, null));
            } catch (NumberFormatException e) {
                throw new IllegalArgumentException("fault=" + text + ": " + name + "= must be a number", e);
            }
        }

        boolean oneWay() {
            String way = word("way", "both");
            if (!way.equals("one") && !way.equals("both")) {
                throw new IllegalArgumentException("fault=" + text + ": way=" + way + " must be one of [one, both]");
            }
            return way.equals("one");
        }

        Set<Plane> planes() {
            return values.containsKey("planes") ? listed(Plane.class, "planes") : EnumSet.allOf(Plane.class);
        }

        Set<BusMessageType> types() {
            return listed(BusMessageType.class, "types");
        }

        <E extends Enum<E>> E oneOf(Class<E> kind, String name, @Nullable E preset) {
            return constant(kind, name, word(name, preset == null ? null : preset.name()));
        }

        private <E extends Enum<E>> Set<E> listed(Class<E> kind, String name) {
            EnumSet<E> listed = EnumSet.noneOf(kind);
            for (String value : word(name, null).split(",")) {
                listed.add(constant(kind, name, value));
            }
            return listed;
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
            return new FaultSpec.WeakLink(selector(0), selector(1), planes(), weakness);
        }

        RequestTrouble.Happening happening() {
            if (values.containsKey("error")) {
                return new RequestTrouble.Happening.Refusal(oneOf(RedisError.class, "error", null));
            } else if (values.containsKey("delay")) {
                return new RequestTrouble.Happening.Delay(Duration.ofMillis(number("delay")));
            } else if (values.containsKey("drop")) {
                return new RequestTrouble.Happening.Drop(oneOf(Moment.class, "drop", null));
            } else if (values.containsKey("crash")) {
                return new RequestTrouble.Happening.Crash(oneOf(Moment.class, "crash", null));
            }
            throw new IllegalArgumentException(
                    "fault=" + text + ": one of error=, delay=, drop= or crash= is required");
        }

        FaultSpec setting() {
            if (values.size() != 1) {
                throw new IllegalArgumentException("fault=" + text + ": exactly one name=value is required");
            }
            String name = values.keySet().iterator().next();
            return new Order.Setting(selector(0), name, word(name, null));
        }

        void checkAllTaken() {
            if (selectorsTaken < selectors.size() || !values.isEmpty()) {
                List<String> left = new ArrayList<>(selectors.subList(selectorsTaken, selectors.size()));
                left.addAll(values.keySet());
                throw new IllegalArgumentException("fault=" + text + ": unexpected arguments " + left);
            }
        }
    }
}
