package io.clusterjar.engine.proxy.predixy;

import io.clusterjar.engine.port.net.Address;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A parsed {@code ClusterServerPool}, {@code SentinelServerPool} or {@code StandaloneServerPool} block. */
final class ServerPoolConfig {
    /** The source of the topology. */
    enum Source {
        CLUSTER,
        SENTINEL,
        /** No discovery: the first server of each group is the master. */
        FIXED
    }

    enum Distribution {
        MODULA,
        RANDOM
    }

    enum Hash {
        ATOL,
        CRC16
    }

    /** A configured server. An empty password selects the pool's password. */
    record Seed(Address address, String password) {}

    /** A master and its replicas. With sentinels, the name is the master name. */
    record GroupConfig(String location, String name, List<Seed> seeds) {}

    private static final int MAX_PRIORITY = 100;
    private static final int MAX_DATABASES = 128;
    private static final int SECOND_US = 1_000_000;

    final Source source;
    String password = "";
    String sentinelPassword = "";
    int databases = 1;
    int masterReadPriority = 50;
    int staticReplicaReadPriority;
    int dynamicReplicaReadPriority;
    long refreshIntervalUs = SECOND_US;
    long serverTimeoutUs;
    int serverFailureLimit = 10;
    long serverRetryTimeoutUs = SECOND_US;
    int keepAliveSeconds;

    @Nullable
    Hash hash;

    String hashTag = "";

    @Nullable
    Distribution distribution;
    /** The initial cluster nodes or sentinels. */
    final List<Seed> seeds = new ArrayList<>();

    final List<GroupConfig> groups = new ArrayList<>();

    private final Map<Address, Address> addressOverrides;

    private ServerPoolConfig(ConfNode node, Source source, Map<Address, Address> addressOverrides) {
        this.addressOverrides = addressOverrides;
        Source found = source;
        for (ConfNode line : node.requireBlock()) {
            if (line.is("RefreshMethod") && source != Source.CLUSTER) {
                found = switch (line.value().toLowerCase(Locale.ROOT)) {
                    case "fixed" -> Source.FIXED;
                    case "sentinel" -> Source.SENTINEL;
                    default -> throw line.error("must be fixed or sentinel");
                };
            } else if (!readCommon(line) && !(source == Source.CLUSTER ? readCluster(line) : readGroups(line))) {
                throw line.error("is unknown");
            }
        }
        this.source = found;
        validate(node);
    }

    /** Parses the server pool. A file must have exactly one. */
    static ServerPoolConfig of(String fileName, Map<String, ConfNode> lines, Map<Address, Address> addressOverrides) {
        ConfNode cluster = lines.get("clusterserverpool");
        ConfNode sentinel = lines.get("sentinelserverpool");
        ConfNode standalone = lines.get("standaloneserverpool");
        int count = (cluster == null ? 0 : 1) + (sentinel == null ? 0 : 1) + (standalone == null ? 0 : 1);
        if (count != 1) {
            throw new IllegalArgumentException(
                    fileName + ": found " + count + " server pools; predixy requires exactly one of "
                            + "ClusterServerPool, SentinelServerPool, StandaloneServerPool");
        }
        return cluster != null
                ? new ServerPoolConfig(cluster, Source.CLUSTER, addressOverrides)
                : sentinel != null
                        ? new ServerPoolConfig(sentinel, Source.SENTINEL, addressOverrides)
                        : new ServerPoolConfig(
                                java.util.Objects.requireNonNull(standalone), Source.FIXED, addressOverrides);
    }

    private boolean readCommon(ConfNode line) {
        switch (line.key().toLowerCase(Locale.ROOT)) {
            case "password" -> password = line.rawValue();
            case "databases" -> databases = line.number(1, MAX_DATABASES);
            case "masterreadpriority" -> masterReadPriority = line.number(0, MAX_PRIORITY);
            case "staticslavereadpriority" -> staticReplicaReadPriority = line.number(0, MAX_PRIORITY);
            case "dynamicslavereadpriority" -> dynamicReplicaReadPriority = line.number(0, MAX_PRIORITY);
            case "refreshinterval" -> refreshIntervalUs = line.durationUs();
            case "servertimeout" -> serverTimeoutUs = line.durationUs();
            case "serverfailurelimit" -> serverFailureLimit = line.number(1, Integer.MAX_VALUE);
            case "serverretrytimeout" -> serverRetryTimeoutUs = line.durationUs();
            case "keepalive" -> keepAliveSeconds = line.number(0, Integer.MAX_VALUE);
            default -> {
                return false;
            }
        }
        return true;
    }

    private boolean readCluster(ConfNode line) {
        if (line.is("Servers")) {
            addSeeds(seeds, line);
            return true;
        }
        return false;
    }

    private boolean readGroups(ConfNode line) {
        switch (line.key().toLowerCase(Locale.ROOT)) {
            case "sentinels" -> {
                sentinelPassword = line.rawValue();
                addSeeds(seeds, line);
            }
            case "group" -> {
                GroupConfig group = new GroupConfig(line.location(), line.value(), new ArrayList<>());
                addSeeds(group.seeds, line);
                groups.add(group);
            }
            case "hash" -> hash = choice(line, Hash.values());
            case "distribution" -> distribution = choice(line, Distribution.values());
            case "hashtag" -> {
                hashTag = line.rawValue();
                if (!hashTag.isEmpty() && hashTag.length() != 2) {
                    throw line.error("must have exactly two characters");
                }
            }
            default -> {
                return false;
            }
        }
        return true;
    }

    private static <E extends Enum<E>> E choice(ConfNode line, E[] all) {
        for (E each : all) {
            if (each.name().equalsIgnoreCase(line.value())) {
                return each;
            }
        }
        throw line.error("must be one of " + List.of(all).toString().toLowerCase(Locale.ROOT));
    }

    /** Parses lines of the form {@code + password@host:port}. */
    private void addSeeds(List<Seed> into, ConfNode node) {
        for (ConfNode line : node.children()) {
            if (!line.key().equals("+")) {
                throw line.error("must start with +");
            }
            int at = line.rawValue().indexOf('@');
            Address configured = PredixyConfig.address(
                    line, line.rawValue().substring(at + 1).split("\\s")[0]);
            into.add(new Seed(
                    addressOverrides.getOrDefault(configured, configured),
                    at < 0 ? "" : line.rawValue().substring(0, at)));
        }
    }

    private void validate(ConfNode node) {
        if (source == Source.CLUSTER) {
            if (databases != 1) {
                throw node.error("has Databases=" + databases + ", but a cluster has only one database");
            }
            if (seeds.isEmpty()) {
                throw node.error("has no Servers");
            }
            return;
        }
        if (groups.isEmpty()) {
            throw node.error("has no Group");
        }
        if (source == Source.SENTINEL && seeds.isEmpty()) {
            throw node.error("has no Sentinels");
        }
        Set<String> names = new HashSet<>();
        for (GroupConfig group : groups) {
            if (!names.add(group.name)) {
                throw node.error("has the Group " + group.name + " twice");
            }
            if (source == Source.FIXED && group.seeds.isEmpty()) {
                throw node.error("has a Group " + group.name + " without servers");
            }
        }
        if (groups.size() > 1 && (hash == null || distribution == null)) {
            throw node.error("has several groups, so it requires Hash and Distribution");
        }
    }
}
