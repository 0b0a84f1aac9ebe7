package io.clusterjar.engine.proxy.predixy;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The proxy's {@code CONFIG} command and its parameters. */
final class PredixyConfigCommand {
    private static final String MAX_MEMORY = "MaxMemory";
    private static final String CLIENT_TIMEOUT = "ClientTimeout";

    private final Map<String, String> values = new LinkedHashMap<>();

    PredixyConfigCommand(PredixyConfig config) {
        put(config, "Name");
        values.put("Bind", config.bind.toString());
        put(config, "WorkerThreads");
        put(config, "BufSize");
        values.put("LocalDC", config.localCenter);
        values.put(MAX_MEMORY, Long.toString(config.maxMemoryBytes));
        values.put(CLIENT_TIMEOUT, Long.toString(config.clientTimeoutUs / 1_000_000));
        put(config, "AllowMissLog");
        for (String level : List.of("Verb", "Debug", "Info", "Notice", "Warn", "Error")) {
            put(config, "Log" + level + "Sample");
        }
    }

    private void put(PredixyConfig config, String name) {
        values.put(name, config.inertParameters.getOrDefault(name, ""));
    }

    long maxMemoryBytes() {
        return Long.parseLong(values.getOrDefault(MAX_MEMORY, "0"));
    }

    long clientTimeoutNs() {
        return Long.parseLong(values.getOrDefault(CLIENT_TIMEOUT, "0")) * 1_000_000_000L;
    }

    /** Returns the reply without its final CRLF. */
    String execute(List<String> args, Runnable resetStats) {
        return switch (args.get(1).toLowerCase(java.util.Locale.ROOT)) {
            case "get" -> args.size() == 3 ? get(args.get(2)) : "-ERR argument wrong";
            case "set" -> args.size() == 4 && set(args.get(2), args.get(3)) ? "+OK" : "-ERR argument wrong";
            case "resetstat" -> {
                resetStats.run();
                yield "+OK";
            }
            default -> "-ERR CONFIG subcommand must be one of GET, SET";
        };
    }

    private String get(String pattern) {
        StringBuilder out = new StringBuilder();
        int count = 0;
        for (Map.Entry<String, String> each : values.entrySet()) {
            if (pattern.equals("*") || pattern.equalsIgnoreCase(each.getKey())) {
                for (String word : List.of(each.getKey(), each.getValue())) {
                    out.append("\r\n").append(PredixyLocalCommands.bulk(word));
                    count++;
                }
            }
        }
        return "*" + count + out;
    }

    private boolean set(String name, String value) {
        String known = values.keySet().stream()
                .filter(each -> each.equalsIgnoreCase(name))
                .findFirst()
                .orElse("");
        String normalised = normalise(known, value);
        if (!normalised.isEmpty()) {
            values.put(known, normalised);
        }
        return !normalised.isEmpty();
    }

    /** Returns the normalised value, or an empty string if it is invalid or the parameter is read-only. */
    private static String normalise(String name, String value) {
        if (name.equals(MAX_MEMORY)) {
            long bytes = ConfNode.bytes(value);
            return bytes < 0 ? "" : Long.toString(bytes);
        } else if (name.equals("AllowMissLog")) {
            return value.equals("true") || value.equals("false") ? value : "";
        } else if (name.equals(CLIENT_TIMEOUT) || name.endsWith("Sample")) {
            return value.matches("\\d{1,9}") ? value : "";
        }
        return "";
    }
}
