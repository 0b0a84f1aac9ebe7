package io.clusterjar.engine.sentinel.monitor;

import io.clusterjar.engine.config.InjectedBug;
import io.clusterjar.engine.sentinel.monitor.SentinelTimings.Timing;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.QuotedText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Converts between Sentinel state and {@code sentinel} directives. Directives may appear in any order: global options
 * are applied first, then {@code monitor}, then per-master options. Lines have one char per byte, so names and
 * passwords keep their bytes in any encoding.
 */
public final class SentinelDirectives {
    private static final int ID_LENGTH = 40;

    private static final Set<String> GLOBAL_OPTIONS = Set.of(
            "announce-ip",
            "announce-port",
            "deny-scripts-reconfig",
            "sentinel-user",
            "sentinel-pass",
            "current-epoch",
            "myid",
            "resolve-hostnames",
            "announce-hostnames");

    private final SentinelState state;
    private final InstanceRegistry registry;

    /** The factory of the exception for an invalid line. */
    @FunctionalInterface
    public interface Refusal {
        /** Returns the exception for the line at {@code index} and Redis' error text. */
        RuntimeException of(int index, String reason);
    }

    SentinelDirectives(SentinelState state, InstanceRegistry registry) {
        this.state = state;
        this.registry = registry;
    }

    /**
     * Applies directives.
     *
     * @param lines the arguments of each line, without the {@code sentinel} keyword
     * @throws IllegalArgumentException with Redis' error text and the invalid line
     */
    public void read(List<List<String>> lines) {
        read(lines, new Refusal() {
            @Override
            public RuntimeException of(int index, String reason) {
                return new IllegalArgumentException(
                        "sentinel " + Bytes.fromByteString(String.join(" ", lines.get(index))) + ": " + reason);
            }
        });
    }

    /** Applies directives, and throws the exception of {@code refusal} for an invalid one. */
    public void read(List<List<String>> lines, Refusal refusal) {
        for (int pass = 0; pass < 3; pass++) {
            for (int i = 0; i < lines.size(); i++) {
                List<String> line = lines.get(i);
                String name = line.isEmpty() ? "" : line.get(0).toLowerCase(Locale.ROOT);
                int linePass = name.equals("monitor") ? 1 : GLOBAL_OPTIONS.contains(name) ? 0 : 2;
                String error = linePass == pass ? apply(line, name) : "";
                if (!error.isEmpty()) {
                    throw refusal.of(i, error);
                }
            }
        }
    }

    /** Returns Redis' error text, or an empty string on success. */
    private String apply(List<String> args, String name) {
        try {
            return switch (args.size()) {
                case 2 -> readGlobal(name, args.get(1));
                case 3, 4, 5 -> readMasterDirective(args, name);
                default -> unknown();
            };
        } catch (InvalidInstanceException e) {
            return e.text();
        }
    }

    private static String unknown() {
        return "Unrecognized sentinel configuration statement.";
    }

    private String readGlobal(String name, String value) {
        switch (name) {
            case "current-epoch" -> state.currentEpoch = Math.max(state.currentEpoch, HelloMessage.parseDigits(value));
            case "myid" -> {
                if (value.length() != ID_LENGTH) {
                    return "Malformed Sentinel id in myid option.";
                }
                state.id = value;
            }
            case "deny-scripts-reconfig" -> {
                if (!SentinelOptions.isYesNo(value)) {
                    return "Please specify yes or no for the deny-scripts-reconfig options.";
                }
                state.denyScriptsReconfig = value.equalsIgnoreCase("yes");
            }
            case "resolve-hostnames" -> {
                if (!SentinelOptions.isYesNo(value)) {
                    return "Please specify yes or no for the resolve-hostnames option.";
                }
                state.resolveHostnames = value.equalsIgnoreCase("yes");
            }
            case "announce-hostnames" -> {
                if (!SentinelOptions.isYesNo(value)) {
                    return "Please specify yes or no for the announce-hostnames option.";
                }
                state.announceHostnames = value.equalsIgnoreCase("yes");
            }
            case "announce-ip" -> state.announceIp = value.isEmpty() ? null : value;
            case "announce-port" -> state.announcePort = (int) HelloMessage.parseDigits(value);
            case "sentinel-user" -> state.sentinelUser = value.isEmpty() ? null : value;
            case "sentinel-pass" -> state.sentinelPass = value.isEmpty() ? null : value;
            default -> {
                return unknown();
            }
        }
        return "";
    }

    private String readMasterDirective(List<String> line, String name) {
        if (name.equals("monitor") && line.size() == 5) {
            int quorum = (int) HelloMessage.parseDigits(line.get(4));
            if (quorum <= 0) {
                return "Quorum must be 1 or greater.";
            }
            registry.addMaster(line.get(1), line.get(2), port(line.get(3)), quorum);
            return "";
        }
        MonitoredMaster master = state.masters.get(line.get(1));
        if (master == null) {
            return "No such master with specified name.";
        }
        return line.size() == 3
                ? readOption(master, name, line.get(2))
                : readKnown(master, name, line.subList(2, line.size()));
    }

    /** Parses a port. The range is checked when the instance is created. */
    private static int port(String text) {
        return text.startsWith("-") ? -1 : (int) Math.min(HelloMessage.parseDigits(text), Integer.MAX_VALUE);
    }

    private String readOption(MonitoredMaster master, String name, String value) {
        long number = value.startsWith("-") ? -1 : HelloMessage.parseDigits(value);
        switch (name) {
            case "down-after-milliseconds" -> {
                if (number <= 0) {
                    return "negative or zero time parameter.";
                }
                master.setDownAfter(number);
            }
            case "failover-timeout" -> {
                if (number <= 0) {
                    return "negative or zero time parameter.";
                }
                master.failoverTimeoutMs = number;
            }
            case "parallel-syncs" -> master.parallelSyncs = (int) number;
            case "master-reboot-down-after-period" -> {
                if (number < 0) {
                    return "negative time parameter.";
                }
                master.rebootDownAfterMs = number;
            }
            case "notification-script" -> {
                if (!state.actions.isExecutable(value)) {
                    return "Notification script seems non existing or non executable.";
                }
                master.notificationScript = value;
            }
            case "client-reconfig-script" -> {
                if (!state.actions.isExecutable(value)) {
                    return "Client reconfiguration script seems non existing or non executable.";
                }
                master.reconfigScript = value;
            }
            case "auth-pass" -> master.authPass = value;
            case "auth-user" -> master.authUser = value;
            case "config-epoch" -> {
                master.configEpoch = number;
                state.currentEpoch = Math.max(state.currentEpoch, number);
            }
            case "leader-epoch" -> master.leaderEpoch = number;
            default -> {
                return unknown();
            }
        }
        return "";
    }

    private String readKnown(MonitoredMaster master, String name, List<String> values) {
        switch (name) {
            case "known-slave", "known-replica" -> {
                if (values.size() != 2) {
                    return unknown();
                }
                registry.addReplica(master, values.get(0), port(values.get(1)));
            }
            case "known-sentinel" -> {
                if (values.size() == 3) { // ignore the old format without an ID
                    registry.addSentinel(master, values.get(2), values.get(0), port(values.get(1)));
                }
            }
            case "rename-command" -> {
                if (values.size() != 2) {
                    return unknown();
                }
                if (master.renamedCommands.putIfAbsent(values.get(0), values.get(1)) != null) {
                    return "Same command renamed multiple times with rename-command.";
                }
            }
            default -> {
                return unknown();
            }
        }
        return "";
    }

    /** Returns the current state as complete lines, in Redis' order. Default values are omitted. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add("sentinel myid " + state.id);
        if (!state.denyScriptsReconfig) {
            lines.add("sentinel deny-scripts-reconfig no");
        }
        if (state.resolveHostnames) {
            lines.add("sentinel resolve-hostnames yes");
        }
        if (state.announceHostnames) {
            lines.add("sentinel announce-hostnames yes");
        }
        state.masters.values().forEach(master -> addMaster(lines, master));
        lines.add("sentinel current-epoch " + state.currentEpoch);
        if (state.announceIp != null) {
            lines.add("sentinel announce-ip " + QuotedText.of(Bytes.latin1(state.announceIp)));
        }
        if (state.announcePort != 0) {
            lines.add("sentinel announce-port " + state.announcePort);
        }
        if (state.sentinelUser != null) {
            lines.add("sentinel sentinel-user " + QuotedText.ifNeeded(state.sentinelUser));
        }
        if (state.sentinelPass != null) {
            lines.add("sentinel sentinel-pass " + QuotedText.ifNeeded(state.sentinelPass));
        }
        return lines;
    }

    /**
     * Adds the lines of a master. After a promotion, the new master is saved as the master and the old one as a
     * replica.
     */
    private void addMaster(List<String> lines, MonitoredMaster master) {
        InstanceAddress current = master.currentAddress();
        String name = QuotedText.ifNeeded(master.name);
        lines.add("sentinel monitor " + name + " " + hostAndPort(current) + " " + master.quorum);
        addOption(lines, master, "down-after-milliseconds", master.downAfterMs, state.time(Timing.DEFAULT_DOWN_AFTER));
        addOption(
                lines,
                master,
                "failover-timeout",
                master.failoverTimeoutMs,
                state.time(Timing.DEFAULT_FAILOVER_TIMEOUT));
        addOption(lines, master, "parallel-syncs", master.parallelSyncs, MonitoredMaster.DEFAULT_PARALLEL_SYNCS);
        addOption(lines, master, "notification-script", master.notificationScript);
        addOption(lines, master, "client-reconfig-script", master.reconfigScript);
        addOption(lines, master, "auth-pass", master.authPass);
        addOption(lines, master, "auth-user", master.authUser);
        addOption(lines, master, "master-reboot-down-after-period", master.rebootDownAfterMs, 0);
        lines.add("sentinel config-epoch " + name + " " + master.configEpoch);
        long voteEpoch = state.hasBug(InjectedBug.SENTINEL_DOES_NOT_PERSIST_VOTE) ? 0 : master.leaderEpoch;
        lines.add("sentinel leader-epoch " + name + " " + voteEpoch);
        for (KnownReplica replica : master.replicas.values()) {
            InstanceAddress address = replica.address.hasSameIpAndPort(current) ? master.address : replica.address;
            lines.add("sentinel known-replica " + name + " " + hostAndPort(address));
        }
        for (KnownSentinel sentinel : master.sentinels.values()) {
            lines.add("sentinel known-sentinel " + name + " " + hostAndPort(sentinel.address) + " "
                    + QuotedText.ifNeeded(sentinel.name));
        }
        master.renamedCommands.forEach((original, renamed) -> lines.add("sentinel rename-command " + name + " "
                + QuotedText.ifNeeded(original) + " " + QuotedText.ifNeeded(renamed)));
    }

    /** Formats an address, with the host name if it has not resolved yet. */
    private String hostAndPort(InstanceAddress address) {
        String host = state.announcedHost(address);
        return (host.isEmpty() ? address.hostname() : host) + " " + address.port();
    }

    private static void addOption(
            List<String> lines, MonitoredMaster master, String name, long value, long defaultValue) {
        if (value != defaultValue) {
            lines.add("sentinel " + name + " " + QuotedText.ifNeeded(master.name) + " " + value);
        }
    }

    private static void addOption(List<String> lines, MonitoredMaster master, String name, @Nullable String value) {
        if (value != null) {
            lines.add("sentinel " + name + " " + QuotedText.ifNeeded(master.name) + " " + QuotedText.ifNeeded(value));
        }
    }
}
