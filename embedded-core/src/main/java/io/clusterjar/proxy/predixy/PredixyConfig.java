package io.clusterjar.proxy.predixy;

import io.clusterjar.config.ConfigSource;
import io.clusterjar.config.IncludeStack;
import io.clusterjar.net.Address;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A parsed {@code predixy.conf}. Immutable. */
public final class PredixyConfig {
    private static final String DEFAULT_BIND = "0.0.0.0:7617";

    /** Defaults of the parameters that have no effect and are only reported by {@code CONFIG}. */
    private static final Map<String, String> SHOWN = Map.of(
            "Name", "",
            "WorkerThreads", "1",
            "BufSize", "4096",
            "AllowMissLog", "true",
            "LogVerbSample", "0",
            "LogDebugSample", "0",
            "LogInfoSample", "0",
            "LogNoticeSample", "1",
            "LogWarnSample", "1",
            "LogErrorSample", "1");

    private static final Includes NO_INCLUDES = (including, name) -> {
        throw new IllegalArgumentException("Include=" + name + " is supported only in a configuration file");
    };

    private final String fileName;
    private final List<ConfNode> lines;
    /** Replacements for the server addresses in the file. */
    private final Map<Address, Address> places;

    final Address bind;
    final String localCenter;
    final long clientTimeoutUs;
    final long maxMemoryBytes;
    final Map<String, String> shown = new HashMap<>(SHOWN);
    final Authority authority;
    final @Nullable DataCenters centers;
    final ProxyCommands commands;
    final List<Latencies.Plan> monitors = new ArrayList<>();
    final ServersConfig servers;

    private PredixyConfig(
            String fileName, List<ConfNode> lines, @Nullable Address bindInstead, Map<Address, Address> places) {
        this.fileName = fileName;
        this.lines = lines;
        this.places = places;
        Map<String, ConfNode> single = new HashMap<>();
        List<ProxyCommand> custom = new ArrayList<>();
        List<ConfNode> monitored = new ArrayList<>();
        for (ConfNode line : lines) {
            switch (line.key().toLowerCase(Locale.ROOT)) {
                case "bind",
                        "localdc",
                        "clienttimeout",
                        "maxmemory",
                        "log",
                        "logrotate",
                        "authority",
                        "datacenter",
                        "clusterserverpool",
                        "sentinelserverpool",
                        "standaloneserverpool" -> single.put(line.key().toLowerCase(Locale.ROOT), line);
                case "latencymonitor" -> monitored.add(line);
                case "customcommand" -> line.scope().forEach(command -> custom.add(ProxyCommand.custom(command)));
                default -> show(line);
            }
        }
        ConfNode door = single.get("bind");
        bind = bindInstead != null ? bindInstead : address(door, door == null ? DEFAULT_BIND : door.value());
        localCenter = text(single.get("localdc"));
        ConfNode idle = single.get("clienttimeout");
        clientTimeoutUs = idle == null ? 0 : idle.number(0, Integer.MAX_VALUE) * 1_000_000L;
        ConfNode memory = single.get("maxmemory");
        maxMemoryBytes = memory == null ? 0 : ConfNode.bytes(memory.value());
        if (memory != null && maxMemoryBytes < 0) {
            throw memory.refusal("is not a size such as 100M or 2G");
        }
        authority = Authority.of(single.get("authority"));
        centers = DataCenters.of(fileName, single.get("datacenter"), localCenter);
        commands = new ProxyCommands(custom);
        monitored.forEach(line -> monitors.add(Latencies.Plan.of(line, commands)));
        servers = ServersConfig.of(fileName, single, places);
    }

    private void show(ConfNode line) {
        for (String name : SHOWN.keySet()) {
            if (line.is(name)) {
                shown.put(name, name.equals("AllowMissLog") ? Boolean.toString(line.flag()) : line.value());
                if (!name.equals("Name") && !name.equals("AllowMissLog")) {
                    line.number(0, Integer.MAX_VALUE);
                }
                return;
            }
        }
        throw line.refusal("is unknown");
    }

    private static String text(@Nullable ConfNode line) {
        return line == null ? "" : line.value();
    }

    static Address address(@Nullable ConfNode line, String value) {
        int colon = value.lastIndexOf(':');
        String port = value.substring(colon + 1);
        if (colon < 1 || !port.matches("\\d{1,5}") || Integer.parseInt(port) > Address.MAX_PORT) {
            String why = value
                    + (value.startsWith("/")
                            ? " is a Unix socket; only host:port is supported"
                            : " is not of the form host:port");
            throw line == null ? new IllegalArgumentException(why) : line.refusal("is not a valid address: " + why);
        }
        return new Address(value.substring(0, colon), Integer.parseInt(port));
    }

    /** Returns the listening address. Port 0 selects a free port. */
    public Address bind() {
        return bind;
    }

    /** Returns a copy with another listening address. */
    public PredixyConfig at(Address door) {
        return new PredixyConfig(fileName, lines, door, places);
    }

    /**
     * Returns a copy whose servers are replaced by position.
     *
     * @param seeds cluster nodes or sentinels
     * @param groups the servers of each group
     * @throws IllegalArgumentException if the file has more groups
     */
    public PredixyConfig before(List<Address> seeds, List<List<Address>> groups) {
        Map<Address, Address> moved = new HashMap<>();
        replace(servers.seeds, seeds, moved);
        for (int i = 0; i < servers.groups.size(); i++) {
            List<ServersConfig.Seed> named = servers.groups.get(i).seeds();
            if (i < groups.size()) {
                replace(named, groups.get(i), moved);
            } else if (!named.isEmpty()) { // the proxy would connect to the addresses in the file
                throw new IllegalArgumentException(
                        "the pool has " + servers.groups.size() + " groups, but the deployment has " + groups.size()
                                + " masters. Configure one master per group");
            }
        }
        return new PredixyConfig(fileName, lines, bind, moved);
    }

    private static void replace(List<ServersConfig.Seed> named, List<Address> others, Map<Address, Address> moved) {
        for (int i = 0; i < named.size() && !others.isEmpty(); i++) {
            moved.put(named.get(i).address(), others.get(i % others.size()));
        }
    }

    /** Returns a copy with an entry added to the server pool. It overrides entries of the same name. */
    public PredixyConfig with(String name, String value) {
        List<ConfNode> others = new ArrayList<>();
        for (ConfNode line : lines) {
            if (line.key().toLowerCase(Locale.ROOT).endsWith("serverpool")) {
                List<ConfNode> children = new ArrayList<>(line.children());
                children.add(new ConfNode(line.place(), name, ConfigSource.toByteString(value), List.of()));
                others.add(new ConfNode(line.place(), line.key(), line.rawValue(), children));
            } else {
                others.add(line);
            }
        }
        return new PredixyConfig(fileName, others, bind, places);
    }

    /** Returns a copy with {@code text} appended. */
    public PredixyConfig and(String text) {
        List<ConfNode> all = new ArrayList<>(lines);
        all.addAll(ConfParser.parse(new IncludeStack.File(ConfigSource.of("additional lines", text)), NO_INCLUDES));
        return new PredixyConfig(fileName, all, bind, places);
    }

    /**
     * Reads a file and the files that it includes.
     *
     * @throws IllegalArgumentException if predixy would not start with it; the message names the line and the cause
     */
    public static PredixyConfig of(IncludeStack.File file, Includes includes) {
        return new PredixyConfig(file.source().name(), ConfParser.parse(file, includes), null, Map.of());
    }

    /** Reads configuration text, which cannot include files. Error messages call it {@code name}. */
    public static PredixyConfig of(String name, String text) {
        return of(new IncludeStack.File(ConfigSource.of(name, text)), NO_INCLUDES);
    }

    @FunctionalInterface
    public interface Includes {
        /** Opens {@code name}, which is relative to the directory of the file {@code including} unless absolute. */
        IncludeStack.File open(String including, String name);
    }
}
