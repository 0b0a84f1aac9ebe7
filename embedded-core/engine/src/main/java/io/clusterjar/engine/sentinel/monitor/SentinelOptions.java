package io.clusterjar.engine.sentinel.monitor;

import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.Numbers;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The options that can change at run time: per master ({@code SENTINEL SET}) and global ({@code SENTINEL CONFIG}). */
public final class SentinelOptions {
    private static final String SCRIPTS_DENIED = "ERR Reconfiguration of scripts path is denied for security reasons."
            + " Check the deny-scripts-reconfig configuration directive in your Sentinel configuration";

    private final SentinelState state;
    private final SentinelEvents events;
    private final SentinelDirectives directives;

    SentinelOptions(SentinelState state, SentinelEvents events, InstanceRegistry registry) {
        this.state = state;
        this.events = events;
        directives = new SentinelDirectives(state, registry);
    }

    public SentinelDirectives directives() {
        return directives;
    }

    // ---- per-master options

    private static final class InvalidOptionException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        InvalidOptionException(String text) {
            super(text, null, false, false);
        }
    }

    /**
     * Sets options in order, without saving the file. Those before an invalid option stay applied.
     *
     * @param args option names, each followed by its values
     * @return the error reply, or null on success
     */
    public @Nullable String set(MonitoredMaster master, List<String> args) {
        int at = 0;
        while (at < args.size()) {
            String option = args.get(at);
            int values = option.equalsIgnoreCase("rename-command") ? 2 : 1;
            if (at + values >= args.size()) {
                return unknown(option);
            }
            List<String> optionValues = args.subList(at + 1, at + 1 + values);
            try {
                if (!set(master, option, optionValues)) {
                    return unknown(option);
                }
            } catch (InvalidOptionException e) {
                return e.getMessage();
            }
            String logged = option.equalsIgnoreCase("auth-pass") ? "******" : String.join(" ", optionValues);
            events.warn("+set", master, events.describe(master) + " " + option + " " + logged);
            at += 1 + values;
        }
        return null;
    }

    private static String unknown(String option) {
        return "ERR Unknown option or number of arguments for SENTINEL SET '" + option + "'";
    }

    private boolean set(MonitoredMaster master, String option, List<String> values) {
        String value = values.get(0);
        switch (option.toLowerCase(Locale.ROOT)) {
            case "down-after-milliseconds" -> master.setDownAfter(number(option, value, 1));
            case "failover-timeout" -> master.failoverTimeoutMs = number(option, value, 1);
            case "parallel-syncs" -> master.parallelSyncs = (int) number(option, value, 1);
            case "quorum" -> master.quorum = (int) number(option, value, 1);
            case "master-reboot-down-after-period" -> master.rebootDownAfterMs = number(option, value, 0);
            case "notification-script" -> master.notificationScript = script(value, "Notification");
            case "client-reconfig-script" -> master.reconfigScript = script(value, "Client reconfiguration");
            case "auth-pass" -> {
                master.authPass = orNull(value);
                closeLinks(master);
            }
            case "auth-user" -> {
                master.authUser = orNull(value);
                closeLinks(master);
            }
            case "rename-command" -> rename(master, option, value, values.get(1));
            default -> {
                return false;
            }
        }
        return true;
    }

    private static @Nullable String orNull(String value) {
        return value.isEmpty() ? null : value;
    }

    private static long number(String option, String value, long min) {
        byte[] digits = Bytes.latin1(value);
        if (Numbers.isLong(digits, 0, digits.length)) {
            long number = Numbers.parseLong(digits, 0, digits.length);
            if (number >= min) {
                return number;
            }
        }
        throw invalid(option, value);
    }

    private static InvalidOptionException invalid(String option, String value) {
        return new InvalidOptionException("ERR Invalid argument '" + value + "' for SENTINEL SET '" + option + "'");
    }

    private @Nullable String script(String path, String kind) {
        if (state.denyScriptsReconfig) {
            throw new InvalidOptionException(SCRIPTS_DENIED);
        }
        if (!path.isEmpty() && !state.actions.isExecutable(path)) {
            throw new InvalidOptionException("ERR " + kind + " script seems non existing or non executable");
        }
        return orNull(path);
    }

    private static void rename(MonitoredMaster master, String option, String original, String renamed) {
        if (original.isEmpty() || renamed.isEmpty()) {
            throw invalid(option, "");
        }
        master.renamedCommands.remove(original);
        if (!original.equalsIgnoreCase(renamed)) {
            master.renamedCommands.put(original, renamed);
        }
    }

    private static void closeLinks(MonitoredMaster master) {
        master.link.close();
        master.replicas.values().forEach(replica -> replica.link.close());
    }

    // ---- global options

    public enum GlobalOption {
        RESOLVE_HOSTNAMES,
        ANNOUNCE_HOSTNAMES,
        ANNOUNCE_IP,
        ANNOUNCE_PORT,
        SENTINEL_USER,
        SENTINEL_PASS;

        private final String label = name().toLowerCase(Locale.ROOT).replace('_', '-');

        public String label() {
            return label;
        }
    }

    public String get(GlobalOption option) {
        return switch (option) {
            case RESOLVE_HOSTNAMES -> yesNo(state.resolveHostnames);
            case ANNOUNCE_HOSTNAMES -> yesNo(state.announceHostnames);
            case ANNOUNCE_IP -> state.announceIp == null ? "" : state.announceIp;
            case ANNOUNCE_PORT -> Integer.toString(state.announcePort);
            case SENTINEL_USER -> state.sentinelUser == null ? "" : state.sentinelUser;
            case SENTINEL_PASS -> state.sentinelPass == null ? "" : state.sentinelPass;
        };
    }

    public static boolean isValid(GlobalOption option, String value) {
        return switch (option) {
            case RESOLVE_HOSTNAMES, ANNOUNCE_HOSTNAMES -> isYesNo(value);
            case ANNOUNCE_PORT ->
                value.matches("0|[1-9][0-9]{0,4}") && Integer.parseInt(value) <= InstanceAddress.MAX_PORT;
            case ANNOUNCE_IP, SENTINEL_USER, SENTINEL_PASS -> true;
        };
    }

    /** Sets a value that has passed {@link #isValid}. */
    public void set(GlobalOption option, String value) {
        switch (option) {
            case RESOLVE_HOSTNAMES -> state.resolveHostnames = value.equalsIgnoreCase("yes");
            case ANNOUNCE_HOSTNAMES -> state.announceHostnames = value.equalsIgnoreCase("yes");
            case ANNOUNCE_IP -> state.announceIp = orNull(value);
            case ANNOUNCE_PORT -> state.announcePort = Integer.parseInt(value);
            case SENTINEL_USER -> {
                state.sentinelUser = orNull(value);
                closeLinksToSentinels();
            }
            case SENTINEL_PASS -> {
                state.sentinelPass = orNull(value);
                closeLinksToSentinels();
            }
        }
    }

    private void closeLinksToSentinels() {
        for (MonitoredMaster master : state.masters.values()) {
            master.sentinels.values().forEach(sentinel -> sentinel.link.close());
        }
    }

    static String yesNo(boolean value) {
        return value ? "yes" : "no";
    }

    static boolean isYesNo(String value) {
        return value.equalsIgnoreCase("yes") || value.equalsIgnoreCase("no");
    }

    /** Returns the age of the last {@code INFO} reply, or 0 if there is none. */
    public long infoAgeMs(MonitoredServer instance) {
        return instance.infoMs == 0 ? 0 : state.nowMs() - instance.infoMs;
    }
}
