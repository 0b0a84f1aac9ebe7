package io.clusterjar.internal.process;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ConfigNames;
import io.clusterjar.engine.config.ModuleDescriptor;
import io.clusterjar.engine.config.ModuleParameter;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.internal.launch.NodeDefinition;
import io.clusterjar.internal.process.ExternalServerException.Reason;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** External servers that outlive the deployment. Their topology is discovered from one of them. */
public final class ExternalServers {
    /** Parameters that are never compared or changed: they belong to the servers or are needed to connect. */
    private static final Set<String> EXCLUDED_PARAMETERS = Set.of(
            ConfigKey.CLUSTER_ENABLED.configName(),
            ConfigKey.PORT.configName(),
            ConfigKey.REQUIREPASS.configName(),
            ConfigKey.MASTERAUTH.configName());

    private static final Pattern REPLICA = Pattern.compile("(?m)^slave\\d+:ip=(.*),port=(\\d+),");
    private static final Pattern MASTER = Pattern.compile("(?m)^master_host:(.*?)\r?\nmaster_port:(\\d+)");

    private final List<Address> seeds;
    private final ServerConfig required;
    private final DataPolicy policy;
    private final boolean versionRequired;

    /** The policy for existing data and settings. */
    public enum DataPolicy {
        /** The servers must be empty. */
        REFUSE,
        /** Nothing is changed. */
        KEEP,
        /** Keys are deleted, and parameters and users are changed until the deployment closes. */
        FLUSH
    }

    /**
     * Creates the group without connecting.
     *
     * @param seeds the seed addresses
     * @param required the configuration that the test requires; its {@code requirepass} is the servers' password
     * @param versionRequired true if the servers must have the version of {@code required}
     */
    public ExternalServers(List<Address> seeds, ServerConfig required, DataPolicy policy, boolean versionRequired) {
        this.versionRequired = versionRequired;
        this.seeds = seeds;
        this.required = required;
        this.policy = policy;
    }

    /**
     * Creates a controller. {@code modeVerified} is true once the server is known to have the required cluster mode.
     */
    ServerController newController(Address server, boolean modeVerified) {
        boolean cluster = modeVerified && required.flag(ConfigKey.CLUSTER_ENABLED);
        // Clients bypass the deployment, so a cached state is never reliable.
        return new ServerController(server, ServerController.defaultCredentials(required), cluster, System::nanoTime);
    }

    boolean canModify() {
        return policy == DataPolicy.FLUSH;
    }

    // ---- discovery

    /**
     * Discovers and validates the servers. Returns their definitions, masters first.
     *
     * @param masters the minimum number of masters
     * @param replicas the minimum number of replicas of each of these masters
     * @throws ExternalServerException if the servers do not meet the requirements and may not be changed
     * @throws UncheckedIOException if no server responds
     */
    public List<NodeDefinition> discover(int masters, int replicas) {
        List<List<Address>> groups = groups();
        long suitable = groups.stream().filter(group -> group.size() > replicas).count();
        if (suitable < masters) {
            throw new ExternalServerException(
                    Reason.UNFIT,
                    "The test needs masters=" + masters + " with replicas=" + replicas
                            + ", but the external servers are " + groups);
        }
        List<Address> all = Stream.concat(
                        groups.stream().map(group -> group.getFirst()),
                        groups.stream().flatMap(group -> group.stream().skip(1)))
                .toList();
        for (Address server : all) {
            ServerController controller = newController(server, true);
            try {
                controller.open();
                checkVersion(controller, server);
                checkModules(controller, server);
                checkSettings(controller, server);
                checkData(controller, server);
            } catch (IOException e) {
                throw new UncheckedIOException("Cannot connect to " + server + ": " + e.getMessage(), e);
            } finally {
                controller.close();
            }
        }
        List<NodeDefinition> definitions = new ArrayList<>();
        for (Address server : all) {
            definitions.add(NodeDefinition.ofRedis(definitions.size(), required, 0)
                    .withKind(
                            NodeDefinition.Kind.EXTERNAL,
                            server,
                            (ports, _, address, _, control) -> new ExternalNode(this, ports, address, control)));
        }
        return definitions;
    }

    /** Returns one list per master, with its replicas after it. */
    private List<List<Address>> groups() {
        IOException failure = new IOException("No address is configured");
        for (Address server : seeds) {
            ServerController controller = newController(server, false);
            try {
                controller.open();
                boolean cluster = text(controller, "INFO", "cluster").contains("cluster_enabled:1");
                if (cluster != required.flag(ConfigKey.CLUSTER_ENABLED)) {
                    throw new ExternalServerException(
                            Reason.UNFIT,
                            cluster
                                    ? "The test needs standalone Redis, but " + server + " is a cluster node"
                                    : "The test needs a cluster, but " + server + " has cluster mode disabled");
                }
                return cluster
                        ? shards(server, text(controller, "CLUSTER", "NODES"))
                        : List.of(replicationGroup(server, controller));
            } catch (IOException e) {
                if (String.valueOf(e.getMessage()).contains("without any password")) {
                    throw new ExternalServerException(
                            Reason.UNFIT, "The test needs a password, but " + server + " has none");
                }
                failure = new IOException(server + ": " + e.getMessage(), e);
            } finally {
                controller.close();
            }
        }
        throw new UncheckedIOException(
                "Cannot connect to any of " + seeds + ". Last error: " + failure.getMessage(), failure);
    }

    private static String text(ServerController controller, String... args) {
        return String.valueOf(controller.call(args));
    }

    private static List<List<Address>> shards(Address server, String nodes) {
        List<ClusterNodesEntry> liveNodes = ClusterNodesEntry.parseAll(server, nodes).stream()
                .filter(node -> !node.hasFlag("fail") && !node.hasFlag("noaddr") && !node.hasFlag("handshake"))
                .toList();
        return liveNodes.stream()
                .filter(ClusterNodesEntry::isMaster)
                .sorted(Comparator.comparingInt(ExternalServers::firstSlot))
                .map(master -> Stream.concat(
                                Stream.of(master),
                                liveNodes.stream()
                                        .filter(node -> node.masterId().equals(master.id())))
                        .map(ClusterNodesEntry::address)
                        .toList())
                .toList();
    }

    private static int firstSlot(ClusterNodesEntry node) {
        return node.slots().isEmpty() ? Slots.COUNT : node.slots().getFirst().first();
    }

    /** Returns the master of {@code server}'s replication group, followed by its replicas. */
    private List<Address> replicationGroup(Address server, ServerController source) throws IOException {
        String info = text(source, "INFO", "replication");
        Optional<Address> master =
                MASTER.matcher(info).results().map(ExternalServers::address).findFirst();
        if (master.isPresent()) {
            ServerController controller = newController(master.get(), false);
            try {
                controller.open();
                List<Address> all = new ArrayList<>(replicationGroup(master.get(), controller));
                if (all.stream().noneMatch(known -> isSameServer(known, server))) {
                    all.add(server); // not connected to its master yet
                }
                return all;
            } finally {
                controller.close();
            }
        }
        return Stream.concat(Stream.of(server), REPLICA.matcher(info).results().map(ExternalServers::address))
                .toList();
    }

    private static Address address(MatchResult found) {
        return new Address(found.group(1), Integer.parseInt(found.group(2)));
    }

    /** Compares addresses after resolving them, because a replica may use another name for its master. */
    boolean isSameServer(Address one, Address other) {
        return one.port() == other.port() && (one.host().equals(other.host()) || ip(one).equals(ip(other)));
    }

    private static String ip(Address address) {
        try {
            return InetAddress.getByName(address.host()).getHostAddress();
        } catch (UnknownHostException _) {
            return address.host(); // unresolvable, so compare by name
        }
    }

    // ---- requirements

    /** Rejects a non-empty server if the policy is {@code REFUSE}. */
    void checkData(ServerController controller, Address server) {
        long keys =
                policy == DataPolicy.REFUSE ? controller.freshReport().status().keys() : 0;
        if (keys > 0) {
            throw new ExternalServerException(
                    Reason.KEYS,
                    "The test needs an empty server, but " + server + " has " + keys + (keys == 1 ? " key" : " keys"));
        }
    }

    private void checkVersion(ServerController controller, Address server) {
        if (!versionRequired) {
            return;
        }
        Optional<ServerIdentity> actual = ServerIdentity.ofInfo(String.valueOf(controller.call("INFO", "server")));
        if (actual.filter(identity -> identity.is(required.profile())).isEmpty()) {
            throw new ExternalServerException(
                    Reason.UNFIT,
                    "The test needs version=" + required.profile().id() + ", but " + server + " is "
                            + ServerIdentity.describe(actual) + ". To run it there, remove the version from the test,"
                            + " and select it with -Dclusterjar.version only in the embedded run");
        }
    }

    private void checkModules(ServerController controller, Address server) {
        if (!required.hasModules()) {
            return;
        }
        String loaded = text(controller, "INFO", "modules");
        for (ModuleDescriptor module : required.modules().resolved()) {
            if (!loaded.contains("module:name=" + module.name() + ",")) {
                throw new ExternalServerException(
                        Reason.UNFIT, "The test needs the module " + module.name() + ", but " + server + " lacks it");
            }
        }
    }

    /** Rejects differing parameters and additional users if the server may not be changed. */
    private void checkSettings(ServerController controller, Address server) {
        if (canModify()) {
            return;
        }
        requiredParameters().forEach((name, value) -> {
            String actual = controller.call("CONFIG", "GET", name) instanceof List<?> pair && pair.size() > 1
                    ? String.valueOf(pair.get(1))
                    : "";
            if (!actual.equals(value)) {
                throw new ExternalServerException(
                        Reason.SETTINGS,
                        "The test needs " + name + "=" + printable(name, value) + ", but " + server + " has "
                                + (actual.isEmpty() ? "no value" : printable(name, actual)));
            }
        });
        if (!required.users().isEmpty()) {
            throw new ExternalServerException(
                    Reason.SETTINGS,
                    "The test needs user=" + required.users().getFirst().split(" ", 2)[0] + " on " + server);
        }
    }

    /** Keeps passwords out of messages, which end up in build logs. */
    private static String printable(String name, String value) {
        ConfigKey key = ConfigNames.find(name);
        return key != null && key.sensitive() ? "(redacted)" : value;
    }

    /** Applies the required parameters and users. */
    void applySettings(ServerController controller, Address server) {
        requiredParameters().forEach((name, value) -> {
            try {
                controller.call("CONFIG", "SET", name, required.decodedText(name));
            } catch (UncheckedIOException e) {
                throw new ExternalServerException(
                        Reason.UNFIT,
                        "Cannot set " + name + "=" + printable(name, value) + " on " + server + ": " + e.getMessage());
            }
        });
        required.users().forEach(user -> {
            String[] args = Bytes.fromByteString(user).split(" +", 2);
            controller.defineUser(args[0], args.length > 1 ? args[1] : "");
        });
    }

    /** Returns the required parameters that differ from the embedded defaults. */
    private Map<String, String> requiredParameters() {
        Map<String, String> defaults = new TreeMap<>();
        new ServerConfig(required.profile()).get(List.of("*"), defaults::put);
        for (ModuleParameter parameter : required.modules().parameters()) {
            defaults.put(parameter.name(), parameter.defaultValue());
        }
        Map<String, String> different = new TreeMap<>();
        required.get(List.of("*"), (name, value) -> {
            if (!value.equals(defaults.get(name)) && !EXCLUDED_PARAMETERS.contains(name)) {
                different.put(name, value);
            }
        });
        return different;
    }
}
