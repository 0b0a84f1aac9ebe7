package io.clusterjar.internal.fault.spec;

import io.clusterjar.ActiveFault.Kind;
import io.clusterjar.RedisError;
import io.clusterjar.internal.fault.spec.FaultSyntax.Words;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The old spelling, with other verbs and without units. Plans may still use it, and replay lines and plan
 * hashes contain it. It is frozen: a new kind of fault or a new parameter needs no change here.
 */
public final class LegacySyntax {
    private static final Parameter WAY = Parameter.choice("way", new String[] {"one", "both"}, "");
    private static final Parameter CRASH_MODE = Parameter.choice("mode", new String[] {"process", "power-loss"}, "");
    private static final Parameter DISK_KIND =
            Parameter.choice("kind", new String[] {"fail-fsync", "full", "slow"}, "");
    private static final Parameter ACTION = Parameter.choice("action", new String[] {"hold", "drop", "duplicate"}, "");
    private static final Parameter ERROR = Parameter.choice("error", RedisError.values(), "");

    private LegacySyntax() {}

    // ---- reading

    /** Rewrites old verbs, option names and bare numbers. Leaves the current spelling unchanged. */
    static void upgrade(Words words) {
        Map<String, String> options = words.options;
        if (options.containsKey("way")) {
            options.put("oneWay", String.valueOf(take(words, WAY).equals("one")));
        }
        words.name = switch (words.name) {
            case "cut" -> cut(words);
            case "slow" -> withUnit("latency", options, "us", "latency", "jitter");
            case "lossy" -> "loss";
            case "flaky" -> withUnit("flaky", options, "ms", "up", "down");
            case "narrow" -> renamed("bandwidth", options, "bytes", "bytesPerSecond");
            case "slice" -> renamed(withUnit("slice", options, "ms", "gap"), options, "bytes", "maxBytes");
            case "close" -> "close-after";
            case "idle" -> withUnit("drop-idle", options, "ms", "timeout");
            case "crash" -> crash(words);
            case "skew" -> renamed(withUnit("skew", options, "ms", "by"), options, "by", "offset");
            case "messages" -> take(words, ACTION) + "-messages";
            case "disk" -> disk(words);
            case "requests" -> requests(words);
            case "relocate" -> renamed("address", options, "old", "oldAddress");
            case "reassign" -> reassign(words);
            case "failover" -> failover(options);
            case "config" -> config(options);
            default -> words.name;
        };
    }

    private static String cut(Words words) {
        if (words.options.containsKey("share")) {
            return "cut";
        }
        if (words.targets.size() == 2 && words.targets.get(1).equals("rest")) {
            words.targets.remove(1);
            return "isolate";
        }
        return "partition";
    }

    private static String crash(Words words) {
        if (words.options.containsKey("mode")) {
            words.options.put(
                    "powerLoss", String.valueOf(take(words, CRASH_MODE).equals("power-loss")));
        }
        return "crash";
    }

    private static String disk(Words words) {
        Object kind = take(words, DISK_KIND);
        words.options.remove("by", "0");
        String name = kind.equals("fail-fsync") ? "fail-fsync" : kind + "-disk";
        return renamed(withUnit(name, words.options, "ms", "by"), words.options, "by", "duration");
    }

    private static String requests(Words words) {
        Map<String, String> options = words.options;
        options.remove("nth", "0");
        for (String name : List.of("command", "key")) {
            options.computeIfPresent(name, (key, value) -> value.isEmpty() ? null : FaultSyntax.quote(value));
        }
        if (options.containsKey("error")) {
            options.put("error", take(words, ERROR).toString());
        }
        return renamed(withUnit("request", options, "ms", "delay"), options, "command", "commands");
    }

    private static String reassign(Words words) {
        if (words.targets.size() != 2) {
            throw new IllegalArgumentException("reassign needs two targets: the node and its successor");
        }
        words.options.put("successor", words.targets.remove(1));
        return "address";
    }

    private static String failover(Map<String, String> options) {
        options.computeIfPresent("mode", (name, mode) -> mode.equalsIgnoreCase("agreed") ? null : mode);
        return "failover";
    }

    private static String config(Map<String, String> options) {
        if (options.size() == 1 && !options.containsKey("name") && !options.containsKey("value")) {
            String name = options.keySet().iterator().next();
            options.put("value", FaultSyntax.quote(options.getOrDefault(name, "")));
            options.put("name", name.toLowerCase(Locale.ROOT));
            options.remove(name);
        }
        return "config";
    }

    private static Object take(Words words, Parameter option) {
        String value = words.options.remove(option.name());
        if (value == null) {
            throw new IllegalArgumentException(option.name() + "= is missing; use one of " + option.choiceNames());
        }
        return option.convert(value);
    }

    private static String withUnit(String kind, Map<String, String> options, String unit, String... names) {
        for (String name : names) {
            options.computeIfPresent(name, (key, value) -> withUnit(value, unit));
        }
        return kind;
    }

    /** Appends the unit to a bare integer. */
    public static String withUnit(String value, String unit) {
        return value.matches("[-+]?[0-9]+") ? value.replace("+", "") + unit : value;
    }

    private static String renamed(String kind, Map<String, String> options, String old, String current) {
        String value = options.remove(old);
        if (value != null) {
            options.put(current, value);
        }
        return kind;
    }

    // ---- writing

    /** Returns the old verb, or the name of a kind that had none. */
    public static String verb(FaultValue fault) {
        return switch (fault.kind()) {
            case PARTITION, ISOLATE -> "cut";
            case LATENCY -> "slow";
            case LOSS -> "lossy";
            case BANDWIDTH -> "narrow";
            case CLOSE_AFTER -> "close";
            case DROP_IDLE -> "idle";
            case HOLD_MESSAGES, DROP_MESSAGES, DUPLICATE_MESSAGES -> "messages";
            case FAIL_FSYNC, FULL_DISK, SLOW_DISK -> "disk";
            case REQUEST -> "requests";
            case ADDRESS -> fault.has("successor") ? "reassign" : "relocate";
            default -> fault.type().name();
        };
    }

    /** Formats a fault that the old spelling can express. */
    public static String format(FaultValue fault) {
        String targets = fault.selectors().stream().map(side -> " " + side).collect(Collectors.joining());
        String planes = ifSet(fault, "planes", "planes");
        return verb(fault)
                + targets
                + switch (fault.type().target()) {
                    case PARTITION ->
                        (fault.kind() == Kind.ISOLATE ? " rest" : "")
                                + planes
                                + way(fault)
                                + ifSet(fault, "mode", "mode");
                    case LINKS -> options(fault) + planes;
                    default -> options(fault);
                };
    }

    /** Formats the options except the planes, each after a space. */
    public static String options(FaultValue fault) {
        String own =
                switch (fault.kind()) {
                    case LATENCY ->
                        " latency=" + fault.duration("latency").toNanos() / 1000 + " jitter="
                                + fault.duration("jitter").toNanos() / 1000;
                    case BANDWIDTH -> option(fault, "bytes", "bytesPerSecond");
                    case SLICE -> option(fault, "bytes", "maxBytes") + option(fault, "gap", "gap");
                    case CRASH -> fault.isSet("powerLoss") ? " mode=POWER_LOSS" : "";
                    case SKEW -> option(fault, "by", "offset");
                    case HOLD_MESSAGES, DROP_MESSAGES, DUPLICATE_MESSAGES ->
                        option(fault, "types", "types") + " action="
                                + fault.kind().name().replace("_MESSAGES", "");
                    case FAIL_FSYNC, FULL_DISK, SLOW_DISK ->
                        " kind=" + fault.kind().name().replace("_DISK", "") + ifSet(fault, "by", "duration");
                    case REQUEST ->
                        ifSet(fault, "command", "commands")
                                + ifSet(fault, "key", "key")
                                + ifSet(fault, "nth", "nth")
                                + sameNames(fault);
                    case ADDRESS -> ifSet(fault, "old", "oldAddress");
                    case FAILOVER ->
                        fault.isSet("mode") ? " mode=" + fault.text("mode").toUpperCase(Locale.ROOT) : "";
                    case CONFIG -> " " + fault.text("name") + "=" + fault.text("value");
                    default -> sameNames(fault);
                };
        return own + ifSet(fault, "share", "share") + way(fault);
    }

    private static String sameNames(FaultValue fault) {
        return fault.type().ownParameters().stream()
                .filter(parameter -> !parameter.isPositional())
                .map(parameter -> ifSet(fault, parameter.name(), parameter.name()))
                .collect(Collectors.joining());
    }

    private static String way(FaultValue fault) {
        return fault.isSet("oneWay") ? " way=one" : "";
    }

    private static String ifSet(FaultValue fault, String old, String name) {
        return fault.isSet(name) ? option(fault, old, name) : "";
    }

    private static String option(FaultValue fault, String old, String name) {
        Object value = fault.get(name, Object.class);
        if (value instanceof List<?> values) {
            value = values.stream().map(Object::toString).collect(Collectors.joining(","));
        }
        return " " + old + "=" + (value instanceof Duration time ? (Object) time.toMillis() : value);
    }
}
