package io.clusterjar;

import io.clusterjar.engine.config.CommandRename;
import io.clusterjar.engine.config.InjectedBug;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.engine.port.time.TimeLimits;
import io.clusterjar.internal.launch.ClusterLayout;
import io.clusterjar.internal.launch.LaunchSpec;
import io.clusterjar.internal.launch.SentinelLayout;
import io.clusterjar.internal.settings.ConfigDraft;
import io.clusterjar.internal.settings.ConfigValues;
import io.clusterjar.internal.settings.NodeSettings;
import io.clusterjar.internal.settings.SentinelGroupSpec;
import io.clusterjar.internal.settings.SentinelImport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * A builder for {@link EmbeddedSentinel}. This class is not thread-safe.
 *
 * @since 0.1.0
 */
public final class EmbeddedSentinelBuilder extends DeploymentBuilder<EmbeddedSentinelBuilder> {
    private static final int MAX_REPLICAS = 999;
    private static final int MAX_SENTINELS = 99;
    private static final Set<String> MASTER_OPTIONS = Set.of(
            "down-after-milliseconds",
            "failover-timeout",
            "parallel-syncs",
            "notification-script",
            "client-reconfig-script",
            "master-reboot-down-after-period");
    private static final Set<String> GLOBAL_OPTIONS = Set.of(
            "announce-ip",
            "announce-port",
            "deny-scripts-reconfig",
            "sentinel-user",
            "sentinel-pass",
            "resolve-hostnames",
            "announce-hostnames");

    private static final Map<String, String> RESERVED_OPTIONS = Map.of(
            "port", "sentinelPort(..)",
            "monitor", "masters(..)",
            "quorum", "quorum(..)");

    private static final String AUTH_USER = "auth-user";
    private static final String AUTH_PASS = "auth-pass";

    /** Empty unless set, because a configuration file may name the masters. */
    private List<String> masters = List.of();

    private int replicas = 1;
    private int sentinels = 3;
    private int quorum;
    private int sentinelPort;
    private boolean runsScripts;
    private final Map<String, String> options = new LinkedHashMap<>();
    private final ConfigDraft sentinelParameters = new ConfigDraft();

    EmbeddedSentinelBuilder() {}

    @Override
    EmbeddedSentinelBuilder self() {
        return this;
    }

    /**
     * Sets the master names. One master is started per name. The default is those that a {@link #configFile(String)}
     * monitors, or else {@code mymaster}.
     *
     * @param names one or more distinct names of letters, digits, {@code .}, {@code -} and {@code _}
     */
    public EmbeddedSentinelBuilder masters(String... names) {
        Objects.requireNonNull(names, "names");
        List<String> all = List.of(names);
        if (all.isEmpty() || Set.copyOf(all).size() != all.size()) {
            throw new IllegalArgumentException("names=" + all + " must be non-empty and free of duplicates");
        }
        for (String name : all) {
            if (!name.matches("[A-Za-z0-9._-]+")) {
                throw new IllegalArgumentException(
                        "name=" + name + " may contain only letters, digits, '.', '-' and '_'");
            }
        }
        masters = all;
        return this;
    }

    /**
     * Sets the number of replicas of each master. The default is 1.
     *
     * @param replicas 0 to 999
     */
    public EmbeddedSentinelBuilder replicas(int replicas) {
        this.replicas = within("replicas", replicas, 0, MAX_REPLICAS);
        return this;
    }

    /**
     * Sets the number of sentinels. The default is 3. A failover needs a majority of them.
     *
     * @param sentinels 1 to 99
     */
    public EmbeddedSentinelBuilder sentinels(int sentinels) {
        this.sentinels = within("sentinels", sentinels, 1, MAX_SENTINELS);
        return this;
    }

    /**
     * Sets the number of sentinels that must agree that a master is down. The default is the quorum in a
     * {@link #configFile(String)}, or else a majority.
     *
     * @param quorum 1 to the number of sentinels
     */
    public EmbeddedSentinelBuilder quorum(int quorum) {
        if (quorum < 1) {
            throw new IllegalArgumentException("quorum=" + quorum + " must be 1 or more");
        }
        this.quorum = quorum;
        return this;
    }

    /**
     * Sets {@code down-after-milliseconds}, after which a sentinel marks an unresponsive server as down. The default is
     * 30 seconds, as in Redis. Sentinels ping once per second, so below 2 seconds a newly promoted master can appear to
     * be down.
     *
     * <p>As in Redis, sentinels that restart after ten times this duration find no eligible replica for a crashed
     * master.
     *
     * @param time at least 1 ms
     */
    public EmbeddedSentinelBuilder downAfter(Duration time) {
        return sentinelConfig("down-after-milliseconds", millis("time", time));
    }

    /**
     * Sets {@code failover-timeout}, which limits the steps of a failover. A failover is retried after twice this time.
     * The default is 3 minutes, as in Redis.
     *
     * @param time at least 1 ms
     */
    public EmbeddedSentinelBuilder failoverTimeout(Duration time) {
        return sentinelConfig("failover-timeout", millis("time", time));
    }

    private static String millis(String name, Duration time) {
        Objects.requireNonNull(time, name);
        if (TimeLimits.check(name, time).toMillis() < 1) {
            throw new IllegalArgumentException(name + "=" + Durations.format(time) + " must be at least 1ms");
        }
        return Long.toString(time.toMillis());
    }

    /**
     * Sets a {@code sentinel.conf} option on every sentinel. A per-master option such as {@code parallel-syncs} applies
     * to all masters. Server parameters such as {@code requirepass} are accepted too.
     *
     * <p>Sentinels authenticate to the nodes with {@code auth-user} and {@code auth-pass}. Without a
     * {@code sentinel.conf}, these default to the nodes' {@code masteruser} and {@code masterauth}. With
     * {@code auth-pass} alone they use the file's {@code auth-user}, or else the default user. They authenticate to
     * each other with {@code sentinel-user} and {@code sentinel-pass}.
     *
     * <p>Sentinels report the initial master under its {@code replica-announce-ip}, if it listens there and that is not
     * a loopback IP address. A host name also needs {@code resolve-hostnames} and {@code announce-hostnames}. If
     * protected mode would refuse every client at the announced IP address, they report 127.0.0.1.
     *
     * <p>{@code sentinel-pass} defaults to the sentinels' {@code requirepass}. The other options are:
     *
     * <ul>
     *   <li><b>Every master:</b> {@code down-after-milliseconds}, {@code failover-timeout}, {@code parallel-syncs},
     *       {@code master-reboot-down-after-period}.
     *   <li><b>Scripts:</b> {@code notification-script}, {@code client-reconfig-script}, {@code deny-scripts-reconfig}.
     *   <li><b>Addresses:</b> {@code announce-ip}, {@code announce-port}, {@code resolve-hostnames},
     *       {@code announce-hostnames}.
     * </ul>
     *
     * <p>Sentinels use the command names that {@code config("rename-command", ..)} defines on the nodes. If files
     * configure both nodes and sentinels, a command that the nodes' file renames needs a
     * {@code sentinel rename-command}.
     *
     * @throws IllegalArgumentException if the option is unknown or the value is invalid; some values are validated only
     *     at the start
     */
    public EmbeddedSentinelBuilder sentinelConfig(String name, String value) {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(value, "value");
        String option = name.toLowerCase(Locale.ROOT);
        String hint = RESERVED_OPTIONS.get(option);
        if (hint != null) {
            throw new IllegalArgumentException(name + "=" + value + ": use " + hint);
        }
        boolean credential = option.endsWith("-user") || option.endsWith("-pass");
        String unquoted = credential ? value : ConfigValues.unquote(option, value);
        checkOption(option, unquoted);
        if (MASTER_OPTIONS.contains(option)
                || GLOBAL_OPTIONS.contains(option)
                || option.equals(AUTH_USER)
                || option.equals(AUTH_PASS)) {
            options.put(option, unquoted);
        } else {
            sentinelParameters.add(name, value);
        }
        return this;
    }

    private static void checkOption(String option, String value) {
        boolean isNumber = value.matches("[0-9]{1,15}");
        long number = isNumber ? Long.parseLong(value) : -1;
        String expected = switch (option) {
            case "down-after-milliseconds", "failover-timeout", "parallel-syncs" ->
                number > 0 ? "" : "a number of 1 or more";
            case "master-reboot-down-after-period" -> isNumber ? "" : "a number of 0 or more";
            case "announce-port" ->
                isNumber && number <= Address.MAX_PORT ? "" : "a number from 0 to " + Address.MAX_PORT;
            case "deny-scripts-reconfig", "resolve-hostnames", "announce-hostnames" ->
                value.matches("(?i)yes|no") ? "" : "yes or no";
            default -> "";
        };
        if (!expected.isEmpty()) {
            throw new IllegalArgumentException(option + "=" + value + " is not " + expected);
        }
    }

    /**
     * Assigns consecutive ports to the sentinels. By default, free ports are chosen. {@link #port} and {@link #ports}
     * apply to the Redis nodes only.
     *
     * @param firstPort the port of the first sentinel, 1 to 65535
     */
    public EmbeddedSentinelBuilder sentinelPort(int firstPort) {
        sentinelPort = within("firstPort", firstPort, 1, Address.MAX_PORT);
        return this;
    }

    /**
     * Lets sentinels run {@code notification-script} and {@code client-reconfig-script} as operating system processes.
     * By default, scripts are not run and count as successful. {@link EmbeddedSentinel#listen} reports the calls in
     * both cases.
     */
    public EmbeddedSentinelBuilder runScripts() {
        runsScripts = true;
        return this;
    }

    @Override
    public DeploymentSpec spec() {
        NodeSettings.Resolved resolved = resolveSettings(false, true);
        SentinelImport file = resolved.sentinelDirectives(options.keySet(), EmbeddedSentinelBuilder::checkOption);
        List<String> names =
                !masters.isEmpty() ? masters : file.masterNames().isEmpty() ? List.of("mymaster") : file.masterNames();
        List<Integer> quorums = new ArrayList<>();
        for (String name : names) {
            int effectiveQuorum = quorum == 0 ? file.quorum(name, sentinels / 2 + 1) : quorum;
            if (effectiveQuorum > sentinels) {
                throw new IllegalArgumentException("quorum=" + effectiveQuorum
                        + (quorum == 0 ? " of the configFile" : "") + " is more than sentinels=" + sentinels
                        + ": the quorum could never be reached"
                        + (quorum == 0 ? ". Add sentinels, or change " + file.monitorLine(name) : ""));
            }
            quorums.add(effectiveQuorum);
        }
        if (sentinelPort + sentinels - 1 > Address.MAX_PORT) {
            throw new IllegalArgumentException("sentinelPort=" + sentinelPort + " is too high for " + sentinels
                    + " sentinels: ports end at " + Address.MAX_PORT);
        }
        ClusterLayout shape = EmbeddedClusterBuilder.shape(names.size(), replicas);
        LaunchSpec launch = launchSpec(shape, false, resolved);
        List<Integer> ports = new ArrayList<>();
        for (int i = 0; i < sentinels; i++) {
            ports.add(sentinelPort == 0 ? 0 : sentinelPort + i);
        }
        ServerConfig sentinelConfig = resolved.sentinelConfig(sentinelParameters, replicas > 0, sentinels > 1);
        sentinelConfig.imported(sentinelConfig.imported().withOverridden(file.overridden()));
        List<String> lines = new ArrayList<>();
        names.forEach(name -> lines.addAll(masterLines(name, file, resolved)));
        lines.addAll(globalLines(file));
        SentinelGroupSpec plan = new SentinelGroupSpec(
                new SentinelLayout(names, replicas, quorums, lines), sentinelConfig, ports, runsScripts);
        return new DeploymentSpec(false, shape, launch, plan, engine(), null, requestsTls());
    }

    /** Injects the bug into the sentinels as well. */
    @Override
    EmbeddedSentinelBuilder injectBug(InjectedBug bug) {
        sentinelParameters.inject(bug);
        return super.injectBug(bug);
    }

    /** Returns a master's initial {@code sentinel.conf} lines: options, credentials and renamed commands. */
    private List<String> masterLines(String master, SentinelImport file, NodeSettings.Resolved resolved) {
        ServerConfig nodeConfig = resolved.config();
        Map<String, String> all = file.options(master);
        all.putAll(options);
        List<String> supplied = file.monitors(master) ? List.of("", "") : resolved.sentinelLogin();
        String user = all.getOrDefault(AUTH_USER, all.containsKey(AUTH_PASS) ? "" : supplied.get(0));
        String password = all.getOrDefault(AUTH_PASS, supplied.get(1));
        if (password.isEmpty() && !user.isEmpty() && options.containsKey(AUTH_USER)) {
            throw new IllegalArgumentException(
                    "auth-user=" + user + " has no effect without a password: set sentinelConfig(\"auth-pass\", ..)");
        }
        List<String> lines = new ArrayList<>();
        all.forEach((name, value) -> {
            if (MASTER_OPTIONS.contains(name)) {
                lines.add(name + " " + master + " " + quoted(value));
            }
        });
        if (!password.isEmpty()) {
            lines.add("auth-pass " + master + " " + quoted(password));
            if (!user.isEmpty()) {
                lines.add("auth-user " + master + " " + quoted(user));
            }
        }
        Set<String> seen = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        for (Map.Entry<String, String> rename : file.renames(master).entrySet()) {
            seen.add(rename.getKey());
            lines.add("rename-command " + master + " " + quoted(rename.getKey()) + " " + quoted(rename.getValue()));
        }
        for (CommandRename renaming : nodeConfig.commandRenames()) {
            // A command may be renamed more than once.
            String name = CommandRename.nameOf(renaming.from(), nodeConfig.commandRenames());
            if (!name.isEmpty() && !file.determinesName(master, renaming.from()) && seen.add(renaming.from())) {
                lines.add("rename-command " + master + " " + renaming.from() + " " + quoted(name));
            }
        }
        return lines;
    }

    /** Returns the initial {@code sentinel.conf} lines that do not belong to a master. */
    private List<String> globalLines(SentinelImport file) {
        Map<String, String> all = file.globalOptions();
        all.putAll(options);
        List<String> lines = new ArrayList<>();
        all.forEach((name, value) -> {
            if (GLOBAL_OPTIONS.contains(name)) {
                lines.add(name + " " + quoted(value));
            }
        });
        return lines;
    }

    private static String quoted(String value) {
        return '"' + value.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    /**
     * Starts the nodes and sentinels. On return, the masters accept writes, every replica is in sync, and every
     * sentinel has discovered all nodes and all other sentinels.
     *
     * @throws StartFailedException if a port is in use or a file is unusable; nothing is left running
     */
    @Override
    public EmbeddedSentinel start() {
        return (EmbeddedSentinel) DeploymentSpec.start(this);
    }

    /**
     * Starts the deployment in virtual time on the calling thread, without sockets or threads. Time passes only while
     * the caller waits or advances the clock. The run is deterministic: the same seed and calls produce the same
     * results. Ports exist only in the virtual network. Use the deployment from one thread.
     *
     * @param seed the seed for all randomness; it overrides {@link #seed}
     */
    @Override
    public EmbeddedSentinel startStepped(long seed) {
        return (EmbeddedSentinel) spec().startStepped(seed);
    }
}
