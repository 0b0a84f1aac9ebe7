package io.clusterjar;

import io.clusterjar.config.ConfigKey;
import io.clusterjar.config.Flaw;
import io.clusterjar.config.Renaming;
import io.clusterjar.config.ServerConfig;
import io.clusterjar.launch.ClusterShape;
import io.clusterjar.launch.LaunchSpec;
import io.clusterjar.launch.SentinelShape;
import io.clusterjar.net.Address;
import io.clusterjar.time.TimeLimits;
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
 * Says what masters, replicas and sentinels to start.
 *
 * <p>Not for use by several threads.
 *
 * @since 0.1.0
 */
public final class EmbeddedSentinelBuilder extends DeploymentBuilder<EmbeddedSentinelBuilder> {
    private static final int MAX_REPLICAS = 999;
    private static final int MAX_SENTINELS = 99;
    private static final Set<String> OF_MASTERS = Set.of(
            "down-after-milliseconds",
            "failover-timeout",
            "parallel-syncs",
            "notification-script",
            "client-reconfig-script",
            "master-reboot-down-after-period");
    private static final Set<String> OF_SENTINELS = Set.of(
            "announce-ip",
            "announce-port",
            "deny-scripts-reconfig",
            "sentinel-user",
            "sentinel-pass",
            "resolve-hostnames",
            "announce-hostnames");

    private static final Map<String, String> SAID_OTHERWISE = Map.of(
            "port", "sentinelPort(..)",
            "monitor", "masters(..)",
            "quorum", "quorum(..)");

    private static final String AUTH_USER = "auth-user";
    private static final String AUTH_PASS = "auth-pass";

    private List<String> masters = List.of("mymaster");
    private int replicas = 1;
    private int sentinels = 3;
    private int quorum;
    private int sentinelPort;
    private boolean runsScripts;
    private boolean hasTlsAuthClients;
    private final Map<String, String> options = new LinkedHashMap<>();
    private final ServerConfig sentinelConfig = new ServerConfig();

    EmbeddedSentinelBuilder() {}

    @Override
    EmbeddedSentinelBuilder self() {
        return this;
    }

    /**
     * The names under which clients ask for the masters; one master each. {@code mymaster} by default.
     *
     * @param names one or more, all different, of letters, digits, {@code .}, {@code -} and {@code _}
     */
    public EmbeddedSentinelBuilder masters(String... names) {
        Objects.requireNonNull(names, "names");
        List<String> all = List.of(names);
        if (all.isEmpty() || Set.copyOf(all).size() != all.size()) {
            throw new IllegalArgumentException("names=" + all + " is empty or names a master twice");
        }
        for (String name : all) {
            if (!name.matches("[A-Za-z0-9._-]+")) {
                throw new IllegalArgumentException(
                        "name=" + name + " is not made of letters, digits, '.', '-' and '_'");
            }
        }
        masters = all;
        return this;
    }

    /**
     * How many replicas each master has. 1 by default.
     *
     * @param replicas 0 or more
     */
    public EmbeddedSentinelBuilder replicas(int replicas) {
        if (replicas < 0 || replicas > MAX_REPLICAS) {
            throw new IllegalArgumentException("replicas=" + replicas + " is not within 0 to " + MAX_REPLICAS);
        }
        this.replicas = replicas;
        return this;
    }

    /**
     * How many sentinels watch the masters. 3 by default. More than half of them have to be alive for a fail-over.
     *
     * @param sentinels 1 or more
     */
    public EmbeddedSentinelBuilder sentinels(int sentinels) {
        if (sentinels < 1 || sentinels > MAX_SENTINELS) {
            throw new IllegalArgumentException("sentinels=" + sentinels + " is not within 1 to " + MAX_SENTINELS);
        }
        this.sentinels = sentinels;
        return this;
    }

    /**
     * How many sentinels have to agree that a master is down. More than half of them by default.
     *
     * @param quorum 1 or more, at most as many as there are sentinels
     */
    public EmbeddedSentinelBuilder quorum(int quorum) {
        if (quorum < 1) {
            throw new IllegalArgumentException("quorum=" + quorum + " is not 1 or more");
        }
        this.quorum = quorum;
        return this;
    }

    /**
     * After how long without an answer a sentinel holds a server for down: {@code down-after-milliseconds}. 30 s by
     * default, as in Redis; a test either shortens it or lets the clock run ahead. Below 2 s a master may seem down right
     * after it took over, as pings are a second apart.
     *
     * @param time 1 ms or more
     */
    public EmbeddedSentinelBuilder downAfter(Duration time) {
        return sentinelConfig("down-after-milliseconds", millis("time", time));
    }

    /**
     * How long steps of a fail-over may take, and half the time after which another one is tried:
     * {@code failover-timeout}. 3 minutes by default, as in Redis.
     *
     * @param time 1 ms or more
     */
    public EmbeddedSentinelBuilder failoverTimeout(Duration time) {
        return sentinelConfig("failover-timeout", millis("time", time));
    }

    private static String millis(String name, Duration time) {
        Objects.requireNonNull(time, name);
        if (TimeLimits.check(name, time).toMillis() < 1) {
            throw new IllegalArgumentException(name + "=" + time + " is not 1 ms or more");
        }
        return Long.toString(time.toMillis());
    }

    /**
     * Sets an option of every sentinel, as in a {@code sentinel.conf}: one about masters counts for all of them, as
     * {@code parallel-syncs}; others are the sentinel's own, as {@code announce-ip} or {@code requirepass}.
     *
     * <p>Sentinels authenticate to the nodes with {@code auth-user} and {@code auth-pass}, which default to the nodes'
     * {@code masteruser} and {@code masterauth}. With {@code auth-pass} alone they use the default user. They
     * authenticate to each other with {@code sentinel-user} and {@code sentinel-pass}.
     *
     * @throws IllegalArgumentException when there is no such option, or it cannot have that value; of some options that
     *     is found at the start
     */
    public EmbeddedSentinelBuilder sentinelConfig(String name, String value) {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(value, "value");
        String option = name.toLowerCase(Locale.ROOT);
        String instead = SAID_OTHERWISE.get(option);
        if (instead != null) {
            throw new IllegalArgumentException(name + "=" + value + ": use " + instead);
        }
        boolean credential = option.endsWith("-user") || option.endsWith("-pass");
        String unquoted = credential ? value : ConfigValues.unquote(option, value);
        check(option, unquoted);
        if (OF_MASTERS.contains(option)
                || OF_SENTINELS.contains(option)
                || option.equals(AUTH_USER)
                || option.equals(AUTH_PASS)) {
            options.put(option, unquoted);
        } else {
            ConfigValues.apply(sentinelConfig, name, value);
            hasTlsAuthClients |= option.equals(ConfigKey.TLS_AUTH_CLIENTS.configName());
        }
        return this;
    }

    private static void check(String option, String value) {
        boolean isNumber = value.matches("[0-9]{1,15}");
        long number = isNumber ? Long.parseLong(value) : -1;
        String wanted =
                switch (option) {
                    case "down-after-milliseconds", "failover-timeout", "parallel-syncs" ->
                        number > 0 ? "" : "a number of 1 or more";
                    case "master-reboot-down-after-period" -> isNumber ? "" : "a number of 0 or more";
                    case "announce-port" ->
                        isNumber && number <= Address.MAX_PORT ? "" : "a number from 0 to " + Address.MAX_PORT;
                    case "deny-scripts-reconfig", "resolve-hostnames", "announce-hostnames" ->
                        value.matches("(?i)yes|no") ? "" : "yes or no";
                    default -> "";
                };
        if (!wanted.isEmpty()) {
            throw new IllegalArgumentException(option + "=" + value + " is not " + wanted);
        }
    }

    /**
     * The port of the first sentinel; the others have the ports that follow it. Without it ports are chosen that are free.
     * {@link #port} and {@link #ports} are about the Redis nodes.
     *
     * @param firstPort 1 to 65535
     */
    public EmbeddedSentinelBuilder sentinelPort(int firstPort) {
        if (firstPort < 1 || firstPort > Address.MAX_PORT) {
            throw new IllegalArgumentException("firstPort=" + firstPort + " is not within 1 to " + Address.MAX_PORT);
        }
        sentinelPort = firstPort;
        return this;
    }

    /**
     * Lets sentinels run {@code notification-script} and {@code client-reconfig-script} as processes of this machine.
     * Without it nothing is run, as if each script had done its work at once; {@link EmbeddedSentinel#listen} tells what
     * would have been run.
     */
    public EmbeddedSentinelBuilder runScripts() {
        runsScripts = true;
        return this;
    }

    @Override
    public DeploymentSpec spec() {
        int needed = quorum == 0 ? sentinels / 2 + 1 : quorum;
        if (needed > sentinels) {
            throw new IllegalArgumentException(
                    "quorum=" + needed + " is more than sentinels=" + sentinels + ": no master could ever be down");
        }
        if (sentinelPort + sentinels - 1 > Address.MAX_PORT) {
            throw new IllegalArgumentException("sentinelPort=" + sentinelPort + " leaves no room for " + sentinels
                    + " sentinels up to " + Address.MAX_PORT);
        }
        ClusterShape shape = EmbeddedClusterBuilder.shape(masters.size(), replicas);
        LaunchSpec launch = launch(shape.nodes(), false);
        List<Integer> ports = new ArrayList<>();
        for (int i = 0; i < sentinels; i++) {
            ports.add(sentinelPort == 0 ? 0 : sentinelPort + i);
        }
        SentinelPlan plan = new SentinelPlan(
                new SentinelShape(
                        masters, replicas, needed, lines(launch.places().get(0).config())),
                completeSentinelConfig(),
                ports,
                runsScripts);
        return new DeploymentSpec(shape, launch, plan, engine());
    }

    /** An explicit {@code tls-auth-clients} takes precedence over the default of {@link #tls()}. */
    private ServerConfig completeSentinelConfig() {
        ServerConfig complete = complete(sentinelConfig);
        if (hasTlsAuthClients) {
            complete.set(ConfigKey.TLS_AUTH_CLIENTS, sentinelConfig.text(ConfigKey.TLS_AUTH_CLIENTS));
        }
        return complete;
    }

    /** Nodes have this mistake, and sentinels as well. */
    @Override
    EmbeddedSentinelBuilder plant(Flaw flaw) {
        sentinelConfig.plant(flaw);
        return super.plant(flaw);
    }

    /** What stands in the file of a new sentinel: options, and by what password and names the nodes obey. */
    private List<String> lines(ServerConfig nodes) {
        String password = options.getOrDefault(AUTH_PASS, nodes.asWritten(ConfigKey.MASTERAUTH));
        String user = options.getOrDefault(
                AUTH_USER, options.containsKey(AUTH_PASS) ? "" : nodes.asWritten(ConfigKey.MASTERUSER));
        if (password.isEmpty() && !user.isEmpty() && options.containsKey(AUTH_USER)) {
            throw new IllegalArgumentException(
                    "auth-user=" + user + " has no effect without a password: set sentinelConfig(\"auth-pass\", ..)");
        }
        List<String> lines = new ArrayList<>();
        for (String master : masters) {
            options.forEach((name, value) -> {
                if (OF_MASTERS.contains(name)) {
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
            for (Renaming renaming : nodes.renamed()) {
                String name = Renaming.nameOf(renaming.from(), nodes.renamed()); // it may be renamed more than once
                if (!name.isEmpty() && seen.add(renaming.from())) {
                    lines.add("rename-command " + master + " " + renaming.from() + " " + quoted(name));
                }
            }
        }
        options.forEach((name, value) -> {
            if (OF_SENTINELS.contains(name)) {
                lines.add(name + " " + quoted(value));
            }
        });
        return lines;
    }

    private static String quoted(String value) {
        return '"' + value.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    /**
     * Starts nodes and sentinels. When this returns, masters take writes, every replica is in sync, and every sentinel
     * knows them and the other sentinels.
     *
     * @throws StartFailedException when a port that was asked for is taken, or a file cannot be used; everything
     *     already started is stopped
     */
    public EmbeddedSentinel start() {
        return (EmbeddedSentinel) spec().start();
    }

    /**
     * The same deployment in virtual time on the caller's thread: no ports, no threads, and nothing happens but while
     * the caller waits for something or advances the clock. The same seed and the same calls give the same run, to the
     * byte. Ports that were chosen are addresses in the virtual network only. One thread uses it.
     *
     * @param seed where all chance comes from; {@link #seed} has no say here
     */
    public EmbeddedSentinel startStepped(long seed) {
        return (EmbeddedSentinel) spec().startStepped(seed);
    }
}
