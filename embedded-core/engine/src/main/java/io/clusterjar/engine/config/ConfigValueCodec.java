package io.clusterjar.engine.config;

import io.clusterjar.engine.util.InvalidNumberException;
import io.clusterjar.engine.util.IpLiterals;
import io.clusterjar.engine.util.Numbers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Parses and formats parameter values, with Redis' error messages. */
final class ConfigValueCodec {
    /** Characters that are invalid in a node name, which is stored on one line with other fields. */
    private static final String INVALID_NODE_NAME_CHARS = "!#$%&()*+:;<>?@[]^{|}~";

    private static final String[] SHUTDOWN_FLAGS = {"default", "save", "nosave", "now", "force"};

    private static final int MAX_BIND_ADDRESSES = 16;
    private static final long ALL_SLOT_STATS = 7;

    private ConfigValueCodec() {}

    static long parseNumber(ConfigKey key, String text, String[] choices, long max) {
        return switch (key.kind()) {
            case BOOL -> bool(text);
            case ENUM -> choice(choices, text);
            case EVENTS -> EventClasses.parse(text, choices);
            case SLOT_STATS -> slotStats(choices, text);
            case MEMORY ->
                inRange(
                        key,
                        max,
                        key.min() < 0 && text.startsWith("-")
                                ? integer(text)
                                : parseMemory(text, "argument must be a memory value"));
            case MEMORY_OR_PERCENT -> memoryOrPercent(key, text);
            case OCTAL -> inRange(key, max, octal(text));
            default -> inRange(key, max, integer(text));
        };
    }

    /** Formats a numeric value as {@code CONFIG GET} does. */
    static String format(ConfigKey key, long number, String[] choices) {
        return switch (key.kind()) {
            case BOOL -> number == 0 ? "no" : "yes";
            case ENUM -> choices[(int) number];
            case EVENTS -> EventClasses.format((int) number, choices, false);
            case SLOT_STATS -> formatSlotStats(choices, number);
            case OCTAL -> Long.toOctalString(number);
            case MEMORY_OR_PERCENT -> number < 0 ? -number + "%" : Long.toString(number);
            default -> Long.toString(number);
        };
    }

    /** Validates and normalises a non-numeric value. Output buffer limits are merged into {@code current}. */
    static String normalize(ConfigKey key, String text, String current, String[] choices) {
        return switch (key.kind()) {
            case SAVE -> save(text);
            case OUTPUT_LIMITS -> outputLimits(text, current);
            case OOM_SCORES -> oomScores(text);
            case PERCENTILES -> percentiles(text);
            case SHUTDOWN -> shutdown(text, choices.length == 0 ? SHUTDOWN_FLAGS : choices);
            case IPV4 -> ip(text, IpLiterals.isIpv4(text), "IPv4");
            case IPV6 -> ip(text, IpLiterals.isIpv6(text), "IPv6");
            case FILE_NAME -> fileName(key, text);
            case HOST_NAME -> hostName(text);
            case NODE_NAME -> nodeName(text);
            case PROC_TITLE -> procTitle(text);
            case ADDRESSES -> addresses(text);
            case MASTER -> String.join(" ", splitArgs(text));
            default -> text;
        };
    }

    /**
     * Parses {@code client-output-buffer-limit} into hard limit, soft limit and seconds for each of the three classes.
     */
    static long[] parseLimits(String text) {
        List<String> args = splitArgs(text);
        long[] limits = new long[9];
        for (int i = 0; i + 3 < args.size(); i += 4) {
            int at = limitClass(args.get(i)) * 3;
            limits[at] = Long.parseLong(args.get(i + 1));
            limits[at + 1] = Long.parseLong(args.get(i + 2));
            limits[at + 2] = Long.parseLong(args.get(i + 3));
        }
        return limits;
    }

    static List<String> splitArgs(String text) {
        List<String> args = new ArrayList<>();
        int at = 0;
        while (at < text.length()) {
            while (at < text.length() && text.charAt(at) == ' ') {
                at++;
            }
            int begin = at;
            while (at < text.length() && text.charAt(at) != ' ') {
                at++;
            }
            if (at > begin) {
                args.add(text.substring(begin, at));
            }
        }
        return args;
    }

    private static long bool(String text) {
        if (text.equalsIgnoreCase("yes")) {
            return 1;
        }
        if (text.equalsIgnoreCase("no")) {
            return 0;
        }
        throw new InvalidConfigException("argument must be 'yes' or 'no'");
    }

    private static int choice(String[] choices, String text) {
        for (int i = 0; i < choices.length; i++) {
            if (choices[i].equalsIgnoreCase(text)) {
                return i;
            }
        }
        throw new InvalidConfigException("argument(s) must be one of the following: " + String.join(", ", choices));
    }

    private static long integer(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
        try {
            return Numbers.parseLong(bytes, 0, bytes.length);
        } catch (InvalidNumberException _) {
            throw new InvalidConfigException("argument couldn't be parsed into an integer");
        }
    }

    private static long octal(String text) {
        try {
            return Long.parseLong(text, 8);
        } catch (NumberFormatException _) {
            throw new InvalidConfigException("argument couldn't be parsed as an octal number");
        }
    }

    static long parseMemory(String text, String error) {
        int digits = 0;
        while (digits < text.length() && text.charAt(digits) >= '0' && text.charAt(digits) <= '9') {
            digits++;
        }
        long unit = switch (text.substring(digits).toLowerCase(Locale.ROOT)) {
            case "", "b" -> 1L;
            case "k" -> 1000L;
            case "kb" -> 1024L;
            case "m" -> 1000L * 1000;
            case "mb" -> 1024L * 1024;
            case "g" -> 1000L * 1000 * 1000;
            case "gb" -> 1024L * 1024 * 1024;
            default -> throw new InvalidConfigException(error);
        };
        if (digits == 0) {
            return 0; // as in Redis
        }
        try {
            return Math.multiplyExact(Long.parseLong(text, 0, digits, 10), unit);
        } catch (NumberFormatException | ArithmeticException _) {
            throw new InvalidConfigException(error);
        }
    }

    private static long memoryOrPercent(ConfigKey key, String text) {
        String error = "argument must be a memory or percent value";
        if (text.length() < 2 || !text.endsWith("%")) {
            return parseMemory(text, error);
        }
        long percent;
        try {
            byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
            percent = Numbers.parseLong(bytes, 0, bytes.length - 1);
        } catch (InvalidNumberException _) {
            throw new InvalidConfigException(error);
        }
        if (percent < 0) {
            throw new InvalidConfigException(error);
        }
        if (-percent < key.min()) {
            throw new InvalidConfigException("percentage argument must be less or equal to " + -key.min());
        }
        return -percent;
    }

    private static long inRange(ConfigKey key, long max, long number) {
        if (number < key.min() || number > max) {
            throw new InvalidConfigException("argument must be between " + format(key, key.min(), key.choices())
                    + " and " + format(key, max, key.choices()) + " inclusive");
        }
        return number;
    }

    /** Parses {@code cluster-slot-stats-enabled}, which is a boolean in a version without choices. */
    private static long slotStats(String[] choices, String text) {
        if (choices.length == 0) {
            return bool(text) * ALL_SLOT_STATS;
        }
        long bits = 0;
        for (String arg : text.isBlank() ? List.of("") : splitArgs(text)) {
            int index = choice(choices, arg); // no, yes, then one word per bit
            bits |= index < 2 ? index * ALL_SLOT_STATS : 1L << (index - 2);
        }
        return bits;
    }

    private static String formatSlotStats(String[] choices, long bits) {
        if (bits == 0 || bits == ALL_SLOT_STATS) {
            return bits == 0 ? "no" : "yes";
        }
        List<String> words = new ArrayList<>();
        for (int i = 2; i < choices.length; i++) {
            if ((bits >> (i - 2) & 1) != 0) {
                words.add(choices[i]);
            }
        }
        return String.join(" ", words);
    }

    private static String addresses(String text) {
        List<String> args = splitArgs(text);
        if (args.size() > MAX_BIND_ADDRESSES) {
            throw new InvalidConfigException("Too many bind addresses specified.");
        }
        return String.join(" ", args);
    }

    private static String save(String text) {
        List<String> args = splitArgs(text);
        if (args.size() == 1 && args.get(0).equals("\"\"")) {
            return "";
        }
        boolean valid = args.size() % 2 == 0;
        for (int i = 0; valid && i < args.size(); i++) {
            valid = longOr(args.get(i), -1) >= (i % 2 == 0 ? 1 : 0);
        }
        if (!valid) {
            throw new InvalidConfigException("Invalid save parameters");
        }
        return String.join(" ", args);
    }

    private static int limitClass(String name) {
        return switch (name.toLowerCase(Locale.ROOT)) {
            case "normal" -> 0;
            case "slave", "replica" -> 1;
            case "pubsub" -> 2;
            default -> -1;
        };
    }

    private static String outputLimits(String text, String current) {
        List<String> args = splitArgs(text);
        if (args.isEmpty() || args.size() % 4 != 0) {
            throw new InvalidConfigException("Wrong number of arguments in buffer limit configuration.");
        }
        long[] limits = current.isEmpty() ? new long[9] : parseLimits(current);
        for (int i = 0; i < args.size(); i += 4) {
            int at = limitClass(args.get(i)) * 3;
            if (at < 0) {
                throw new InvalidConfigException("Invalid client class specified in buffer limit configuration.");
            }
            String error = "Error in hard, soft or soft_seconds setting in buffer limit configuration.";
            limits[at] = parseMemory(args.get(i + 1), error);
            limits[at + 1] = parseMemory(args.get(i + 2), error);
            limits[at + 2] = longOr(args.get(i + 3), -1);
            if (limits[at + 2] < 0) {
                throw new InvalidConfigException(error);
            }
        }
        return "normal " + limits[0] + " " + limits[1] + " " + limits[2] + " slave " + limits[3] + " " + limits[4] + " "
                + limits[5] + " pubsub " + limits[6] + " " + limits[7] + " " + limits[8];
    }

    private static String oomScores(String text) {
        List<String> args = splitArgs(text);
        if (args.size() != 3) {
            throw new InvalidConfigException("wrong number of arguments");
        }
        for (String arg : args) {
            long score = longOr(arg, Long.MAX_VALUE);
            if (score < -2000 || score > 2000) {
                throw new InvalidConfigException(
                        "Invalid oom-score-adj-values, elements must be between -2000 and 2000.");
            }
        }
        return String.join(" ", args);
    }

    private static String percentiles(String text) {
        StringBuilder normal = new StringBuilder();
        for (String arg : splitArgs(text)) {
            double percentile;
            try {
                percentile = Double.parseDouble(arg);
            } catch (NumberFormatException _) {
                throw new InvalidConfigException("Invalid latency-tracking-info-percentiles parameters");
            }
            if (!(percentile >= 0 && percentile <= 100)) {
                throw new InvalidConfigException(
                        "latency-tracking-info-percentiles parameters should sit between [0.0,100.0]");
            }
            normal.append(normal.length() == 0 ? "" : " ");
            boolean integral = percentile == Math.rint(percentile);
            normal.append(integral ? Long.toString((long) percentile) : Numbers.formatGeneral(percentile, 15));
        }
        return normal.toString();
    }

    private static String shutdown(String text, String[] flags) {
        int bits = 0;
        for (String arg : text.isBlank() ? List.of("") : splitArgs(text)) {
            bits |= 1 << choice(flags, arg);
        }
        if ((bits & 0b110) == 0b110) {
            throw new InvalidConfigException("shutdown options SAVE and NOSAVE can't be used simultaneously");
        }
        StringBuilder normal = new StringBuilder();
        for (int i = 1; i < flags.length; i++) {
            if ((bits >> i & 1) != 0) {
                normal.append(normal.length() == 0 ? "" : " ").append(flags[i]);
            }
        }
        return normal.length() == 0 ? "default" : normal.toString();
    }

    private static String fileName(ConfigKey key, String text) {
        if (text.isEmpty() && (key == ConfigKey.APPENDFILENAME || key == ConfigKey.APPENDDIRNAME)) {
            throw new InvalidConfigException(key.configName() + " can't be empty");
        }
        if (text.indexOf('/') >= 0 || text.indexOf('\\') >= 0) {
            throw new InvalidConfigException(key.configName() + " can't be a path, just a "
                    + (key == ConfigKey.APPENDDIRNAME ? "dirname" : "filename"));
        }
        return text;
    }

    private static String ip(String text, boolean isValid, String family) {
        if (!text.isEmpty() && !isValid) {
            throw new InvalidConfigException("Invalid " + family + " address");
        }
        return text;
    }

    private static String hostName(String text) {
        if (text.length() >= 256) {
            throw new InvalidConfigException("Hostnames must be less than 256 characters");
        }
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            boolean letter = c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z';
            if (!letter && !(c >= '0' && c <= '9') && c != '-' && c != '.') {
                throw new InvalidConfigException("Hostnames may only contain alphanumeric characters, hyphens or dots");
            }
        }
        return text;
    }

    private static String nodeName(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (INVALID_NODE_NAME_CHARS.indexOf(text.charAt(i)) >= 0) {
                throw new InvalidConfigException("Announced human node name contained invalid character");
            }
        }
        return text;
    }

    private static String procTitle(String text) {
        int at = text.indexOf('{');
        while (at >= 0) {
            int end = text.indexOf('}', at);
            String name = end < 0 ? "" : text.substring(at + 1, end);
            at = switch (name) {
                case "title", "listen-addr", "server-mode", "port", "tls-port", "unixsocket", "config-file" ->
                    text.indexOf('{', end);
                default -> throw new InvalidConfigException("template format is invalid or contains unknown variables");
            };
        }
        return text;
    }

    private static long longOr(String text, long fallback) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException _) {
            return fallback;
        }
    }
}
