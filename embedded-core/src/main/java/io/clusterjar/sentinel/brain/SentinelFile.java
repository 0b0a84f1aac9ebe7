package io.clusterjar.sentinel.brain;

import io.clusterjar.base.Bytes;
import io.clusterjar.base.QuotedText;
import io.clusterjar.config.ConfigSource;
import io.clusterjar.config.Flaw;
import io.clusterjar.sentinel.brain.SentinelTimes.Name;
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
public final class SentinelFile {
    private static final int ID_LENGTH = 40;

    private static final Set<String> ABOUT_ITSELF = Set.of(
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
    private final Roster roster;

    SentinelFile(SentinelState state, Roster roster) {
        this.state = state;
        this.roster = roster;
    }


    /**
     * Applies directives.
     *
     * @param lines the arguments of each line, without the {@code sentinel} keyword
     * @throws IllegalArgumentException with Redis' error text and the invalid line
     */
    public void read(List<List<String>> lines) {
        for (int pass = 0; pass < 3; pass++) {
            for (List<String> line : lines) {
                String name = line.isEmpty() ? "" : line.get(0).toLowerCase(Locale.ROOT);
                int turn = name.equals("monitor") ? 1 : ABOUT_ITSELF.contains(name) ? 0 : 2;
                if (turn == pass) {
                    read(line, name);
                }
            }
        }
    }

    private void read(List<String> words, String name) {
        String error;
        try {
            error = switch (words.size()) {
                case 2 -> readOwn(name, words.get(1));
                case 3, 4, 5 -> readOfMaster(words, name);
                default -> unknown();
            };
        } catch (RefusedInstance e) {
            error = e.text();
        }
        if (!error.isEmpty()) {
            throw new IllegalArgumentException(
                    "sentinel " + ConfigSource.readable(String.join(" ", words)) + ": " + error);
        }
    }

    private static String unknown() {
        return "Unrecognized sentinel configuration statement.";
    }

    private String readOwn(String name, String value) {
        switch (name) {
            case "current-epoch" -> state.currentEpoch = Math.max(state.currentEpoch, Hello.number(value));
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
            case "announce-port" -> state.announcePort = (int) Hello.number(value);
            case "sentinel-user" -> state.sentinelUser = value.isEmpty() ? null : value;
            case "sentinel-pass" -> state.sentinelPass = value.isEmpty() ? null : value;
            default -> {
                return unknown();
            }
        }
        return "";
    }

    private String readOfMaster(List<String> line, String name) {
        if (name.equals("monitor") && line.size() == 5) {
            int quorum = (int) Hello.number(line.get(4));
            if (quorum <= 0) {
                return "Quorum must be 1 or greater.";
            }
            roster.addMaster(line.get(1), line.get(2), port(line.get(3)), quorum);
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
        return text.startsWith("-") ? -1 : (int) Math.min(Hello.number(text), Integer.MAX_VALUE);
    }

    private String readOption(MonitoredMaster master, String name, String value) {
        long number = value.startsWith("-") ? -1 : Hello.number(value);
        switch (name) {
            case "down-after-milliseconds" -> {
                if (number <= 0) {
                    return "negative or zero time parameter.";
                }
                master.downAfter(number);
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
                roster.addReplica(master, values.get(0), port(values.get(1)));
            }
            case "known-sentinel" -> {
                if (values.size() == 3) { // ignore the old format without an ID
                    roster.addSentinel(master, values.get(2), values.get(0), port(values.get(1)));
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
        state.masters.values().forEach(master -> add(lines, master));
        lines.add("sentinel current-epoch " + state.currentEpoch);
        if (state.announceIp != null) {
            lines.add("sentinel announce-ip " + QuotedText.of(Bytes.latin1(state.announceIp)));
        }
        if (state.announcePort != 0) {
            lines.add("sentinel announce-port " + state.announcePort);
        }
        if (state.sentinelUser != null) {
            lines.add("sentinel sentinel-user " + word(state.sentinelUser));
        }
        if (state.sentinelPass != null) {
            lines.add("sentinel sentinel-pass " + word(state.sentinelPass));
        }
        return lines;
    }

    /**
     * Adds the lines of a master. After a promotion, the new master is saved as the master and the old one as a
     * replica.
     */
    private void add(List<String> lines, MonitoredMaster master) {
        InstanceAddress current = master.currentAddress();
        String name = word(master.name);
        lines.add("sentinel monitor " + name + " " + place(current) + " " + master.quorum);
        option(lines, master, "down-after-milliseconds", master.downAfterMs, state.time(Name.DEFAULT_DOWN_AFTER));
        option(lines, master, "failover-timeout", master.failoverTimeoutMs, state.time(Name.DEFAULT_FAILOVER_TIMEOUT));
        option(lines, master, "parallel-syncs", master.parallelSyncs, MonitoredMaster.PRESET_PARALLEL_SYNCS);
        option(lines, master, "notification-script", master.notificationScript);
        option(lines, master, "client-reconfig-script", master.reconfigScript);
        option(lines, master, "auth-pass", master.authPass);
        option(lines, master, "auth-user", master.authUser);
        option(lines, master, "master-reboot-down-after-period", master.rebootDownAfterMs, 0);
        lines.add("sentinel config-epoch " + name + " " + master.configEpoch);
        long voteEpoch = state.has(Flaw.SENTINEL_FORGETS_ITS_VOTE) ? 0 : master.leaderEpoch;
        lines.add("sentinel leader-epoch " + name + " " + voteEpoch);
        for (KnownReplica replica : master.replicas.values()) {
            InstanceAddress address = replica.address.isAt(current) ? master.address : replica.address;
            lines.add("sentinel known-replica " + name + " " + place(address));
        }
        for (KnownSentinel sentinel : master.sentinels.values()) {
            lines.add("sentinel known-sentinel " + name + " " + place(sentinel.address) + " " + word(sentinel.name));
        }
        master.renamedCommands.forEach((before, after) ->
                lines.add("sentinel rename-command " + name + " " + word(before) + " " + word(after)));
    }

    /** Formats an address, with the host name if it has not resolved yet. */
    private String place(InstanceAddress address) {
        String host = state.shown(address);
        return (host.isEmpty() ? address.hostname() : host) + " " + address.port();
    }

    private static void option(List<String> lines, MonitoredMaster master, String name, long value, long preset) {
        if (value != preset) {
            lines.add("sentinel " + name + " " + word(master.name) + " " + value);
        }
    }

    private static void option(List<String> lines, MonitoredMaster master, String name, @Nullable String value) {
        if (value != null) {
            lines.add("sentinel " + name + " " + word(master.name) + " " + word(value));
        }
    }

    /** Quotes a value only if it could not be read back otherwise. Redis never quotes, and then fails to restart. */
    private static String word(String value) {
        boolean plain = !value.isEmpty();
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            plain &= c > ' ' && c != '"' && c != '\'';
        }
        return plain ? value : QuotedText.of(Bytes.latin1(value));
    }
}
