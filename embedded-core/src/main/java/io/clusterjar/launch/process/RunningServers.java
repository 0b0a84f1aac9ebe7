package io.clusterjar.launch.process;

import io.clusterjar.base.Bytes;
import io.clusterjar.config.ConfigKey;
import io.clusterjar.config.ConfigNames;
import io.clusterjar.config.ServerConfig;
import io.clusterjar.launch.Place;
import io.clusterjar.launch.process.NotAllowedException.Reason;
import io.clusterjar.net.Address;
import io.clusterjar.slot.Slots;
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
public final class RunningServers extends Servers {
    /** Parameters that are never compared or changed: they belong to the servers or are needed to connect. */
    private static final Set<String> OWN = Set.of(
            ConfigKey.CLUSTER_ENABLED.configName(),
            ConfigKey.PORT.configName(),
            ConfigKey.REQUIREPASS.configName(),
            ConfigKey.MASTERAUTH.configName());

    private static final Pattern REPLICA = Pattern.compile("(?m)^slave\\d+:ip=(.*),port=(\\d+),");
    private static final Pattern MASTER = Pattern.compile("(?m)^master_host:(.*?)\r?\nmaster_port:(\\d+)");

    private final List<Address> first;
    private final ServerConfig wanted;
    private final Care care;

    /** The policy for existing data and settings. */
    public enum Care {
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
     * @param first the seed addresses
     * @param wanted the configuration that the test requires; its {@code requirepass} is the servers' password
     */
    public RunningServers(List<Address> first, ServerConfig wanted, Care care) {
        this.first = first;
        this.wanted = wanted;
        this.care = care;
    }

    /**
     * Creates a controller. {@code modeVerified} is true once the server is known to have the required cluster mode.
     */
    ServerTalk talk(Address server, boolean fits) {
        boolean cluster = fits && wanted.flag(ConfigKey.CLUSTER_ENABLED);
        // Clients bypass the deployment, so a cached state is never reliable.
        return new ServerTalk(server, ServerTalk.defaultCredentials(wanted), cluster, System::nanoTime);
    }

    boolean mayChange() {
        return care == Care.FLUSH;
    }

    // ---- discovery

    /**
     * Discovers and validates the servers. Returns their definitions, masters first.
     *
     * @param masters the minimum number of masters
     * @param replicas the minimum number of replicas of each of these masters
     * @throws NotAllowedException if the servers do not meet the requirements and may not be changed
     * @throws UncheckedIOException if no server responds
     */
    public List<Place> places(int masters, int replicas) {
        List<List<Address>> groups = groups();
        long fit = groups.stream().filter(group -> group.size() > replicas).count();
        if (fit < masters) {
            throw new NotAllowedException(
                    Reason.UNFIT,
                    "The test needs masters=" + masters + " with replicas=" + replicas
                            + ", but the external servers are " + groups);
        }
        List<Address> all = Stream.concat(
                        groups.stream().map(group -> group.get(0)),
                        groups.stream().flatMap(group -> group.stream().skip(1)))
                .toList();
        for (Address server : all) {
            ServerTalk talk = talk(server, true);
            try {
                talk.open();
                checkSettings(talk, server);
                checkData(talk, server);
            } catch (IOException e) {
                throw new UncheckedIOException("Cannot connect to " + server + ": " + e.getMessage(), e);
            } finally {
                talk.end();
            }
        }
        List<Place> places = new ArrayList<>();
        for (Address server : all) {
            places.add(Place.ofRedis(places.size(), wanted, 0)
                    .of(
                            Place.Kind.EXTERNAL,
                            server,
                            (ports, config, address, trace, life) -> new ExternalNode(this, ports, address, life)));
        }
        return places;
    }

    /** Returns one list per master, with its replicas after it. */
    private List<List<Address>> groups() {
        IOException failure = new IOException("No address is configured");
        for (Address server : first) {
            ServerTalk talk = talk(server, false);
            try {
                talk.open();
                boolean cluster = text(talk, "INFO", "cluster").contains("cluster_enabled:1");
                if (cluster != wanted.flag(ConfigKey.CLUSTER_ENABLED)) {
                    throw new NotAllowedException(
                            Reason.UNFIT,
                            cluster
                                    ? "The test needs standalone Redis, but " + server + " is a cluster node"
                                    : "The test needs a cluster, but " + server + " has cluster mode disabled");
                }
                return cluster ? shards(server, text(talk, "CLUSTER", "NODES")) : List.of(family(server, talk));
            } catch (IOException e) {
                if (String.valueOf(e.getMessage()).contains("without any password")) {
                    throw new NotAllowedException(
                            Reason.UNFIT, "The test needs a password, but " + server + " has none");
                }
                failure = new IOException(server + ": " + e.getMessage(), e);
            } finally {
                talk.end();
            }
        }
        throw new UncheckedIOException(
                "Cannot connect to any of " + first + ". Last error: " + failure.getMessage(), failure);
    }

    private static String text(ServerTalk talk, String... words) {
        return String.valueOf(talk.ask(words));
    }

    private static List<List<Address>> shards(Address server, String nodes) {
        List<KnownNode> there = KnownNode.all(server, nodes).stream()
                .filter(node -> !node.is("fail") && !node.is("noaddr") && !node.is("handshake"))
                .toList();
        return there.stream()
                .filter(KnownNode::isMaster)
                .sorted(Comparator.comparingInt(RunningServers::firstSlot))
                .map(master -> Stream.concat(Stream.of(master), there.stream().filter(node -> node.masterId()
                                .equals(master.id())))
                        .map(KnownNode::address)
                        .toList())
                .toList();
    }

    private static int firstSlot(KnownNode node) {
        return node.slots().isEmpty() ? Slots.COUNT : node.slots().get(0).first();
    }

    /** Returns the master of {@code server}'s replication group, followed by its replicas. */
    private List<Address> family(Address server, ServerTalk asked) throws IOException {
        String info = text(asked, "INFO", "replication");
        Optional<Address> master =
                MASTER.matcher(info).results().map(RunningServers::address).findFirst();
        if (master.isPresent()) {
            ServerTalk talk = talk(master.get(), false);
            try {
                talk.open();
                List<Address> all = new ArrayList<>(family(master.get(), talk));
                if (all.stream().noneMatch(known -> isSame(known, server))) {
                    all.add(server); // not connected to its master yet
                }
                return all;
            } finally {
                talk.end();
            }
        }
        return Stream.concat(Stream.of(server), REPLICA.matcher(info).results().map(RunningServers::address))
                .toList();
    }

    private static Address address(MatchResult found) {
        return new Address(found.group(1), Integer.parseInt(found.group(2)));
    }

    /** Compares addresses after resolving them, because a replica may use another name for its master. */
    boolean isSame(Address one, Address other) {
        return one.port() == other.port() && (one.host().equals(other.host()) || ip(one).equals(ip(other)));
    }

    private static String ip(Address address) {
        try {
            return InetAddress.getByName(address.host()).getHostAddress();
        } catch (UnknownHostException e) {
            return address.host(); // unresolvable, so compare by name
        }
    }

    // ---- requirements

    /** Rejects a non-empty server if the policy is {@code REFUSE}. */
    void checkData(ServerTalk talk, Address server) {
        long keys = care == Care.REFUSE ? talk.certainReport().facts().keys() : 0;
        if (keys > 0) {
            throw new NotAllowedException(
                    Reason.KEYS,
                    "The test needs an empty server, but " + server + " has " + keys + (keys == 1 ? " key" : " keys"));
        }
    }

    /** Rejects differing parameters and additional users if the server may not be changed. */
    private void checkSettings(ServerTalk talk, Address server) {
        if (mayChange()) {
            return;
        }
        wantedParameters().forEach((name, value) -> {
            String there = talk.ask("CONFIG", "GET", name) instanceof List<?> pair && pair.size() > 1
                    ? String.valueOf(pair.get(1))
                    : "";
            if (!there.equals(value)) {
                throw new NotAllowedException(
                        Reason.SETTINGS,
                        "The test needs " + name + "=" + printable(name, value) + ", but " + server + " has "
                                + (there.isEmpty() ? "no value" : printable(name, there)));
            }
        });
        if (!wanted.users().isEmpty()) {
            throw new NotAllowedException(
                    Reason.SETTINGS,
                    "The test needs user=" + wanted.users().get(0).split(" ", 2)[0] + " on " + server);
        }
    }

    /** Keeps passwords out of messages, which end up in build logs. */
    private static String printable(String name, String value) {
        ConfigKey key = ConfigNames.find(name);
        return key != null && key.sensitive() ? "(redacted)" : value;
    }

    /** Applies the required parameters and users. */
    void tellWanted(ServerTalk talk, Address server) {
        wantedParameters().forEach((name, value) -> {
            try {
                talk.ask("CONFIG", "SET", name, wanted.asWritten(name));
            } catch (UncheckedIOException e) {
                throw new NotAllowedException(
                        Reason.UNFIT,
                        "Cannot set " + name + "=" + printable(name, value) + " on " + server + ": " + e.getMessage());
            }
        });
        wanted.users().forEach(user -> {
            String[] words = Bytes.fromUtf8(Bytes.latin1(user)).split(" +", 2);
            talk.defineUser(words[0], words.length > 1 ? words[1] : "");
        });
    }

    /** Returns the required parameters that differ from the embedded defaults. */
    private Map<String, String> wantedParameters() {
        Map<String, String> presets = new TreeMap<>();
        new ServerConfig().get(List.of("*"), presets::put);
        Map<String, String> different = new TreeMap<>();
        wanted.get(List.of("*"), (name, value) -> {
            if (!value.equals(presets.get(name)) && !OWN.contains(name)) {
                different.put(name, value);
            }
        });
        return different;
    }
}
