package io.clusterjar.internal.fault.spec;

import io.clusterjar.RedisError;
import io.clusterjar.internal.fault.spec.FaultSyntax.Words;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The reader of the old spelling, with other verbs and without units. Saved plans and replay lines of version 3 contain
 * it, and nothing writes it. A new kind of fault or a new parameter needs no change here.
 */
public final class LegacySyntax {
    private static final Set<String> VERBS =
            Set.of(("cut ring bridge slow lossy flaky narrow slice close idle crash pause skew"
                            + " drift messages disk requests relocate reassign loading failover config move wipe")
                    .split(" "));
    private static final Parameter WAY = Parameter.choice("way", new String[] {"one", "both"}, "");
    private static final Parameter CRASH_MODE = Parameter.choice("mode", new String[] {"process", "power-loss"}, "");
    private static final Parameter DISK_KIND =
            Parameter.choice("kind", new String[] {"fail-fsync", "full", "slow"}, "");
    private static final Parameter ACTION = Parameter.choice("action", new String[] {"hold", "drop", "duplicate"}, "");
    private static final Parameter ERROR = Parameter.choice("error", RedisError.values(), "");

    private LegacySyntax() {}

    /** Returns true if the fault starts with an old verb. The times of its step then need no unit. */
    public static boolean hasOldVerb(String fault) {
        return VERBS.contains(fault.split("\\s", 2)[0].toLowerCase(Locale.ROOT));
    }

    /** Returns the current name for the name of a kind in a mix. */
    public static String mixKind(String name) {
        return switch (name) {
            case "isolation" -> "isolate";
            case "lossy" -> "loss";
            case "slow" -> "latency";
            case "narrow" -> "bandwidth";
            case "requests" -> "request";
            case "close" -> "close-after";
            case "idle" -> "drop-idle";
            case "relocate" -> "address";
            default -> name;
        };
    }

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
            options.computeIfPresent(name, (_, value) -> value.isEmpty() ? null : FaultSyntax.quote(value));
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
        options.computeIfPresent("mode", (_, mode) -> mode.equalsIgnoreCase("agreed") ? null : mode);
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
            options.computeIfPresent(name, (_, value) -> withUnit(value, unit));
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
}
