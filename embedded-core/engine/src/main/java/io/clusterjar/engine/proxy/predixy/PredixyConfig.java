package io.clusterjar.engine.proxy.predixy;

import io.clusterjar.engine.config.ConfigSource;
import io.clusterjar.engine.config.IncludeStack;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.util.Bytes;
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
    private static final Map<String, String> INERT_DEFAULTS = Map.of(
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

    private static final Includes NO_INCLUDES = (_, name) -> {
        throw new IllegalArgumentException("Include=" + name + " is supported only in a configuration file");
    };

    private final String fileName;
    private final List<ConfNode> lines;
    /** Replacements for the server addresses in the file. */
    private final Map<Address, Address> addressOverrides;

    final Address bind;
    final String localCenter;
    final long clientTimeoutUs;
    final long maxMemoryBytes;
    final Map<String, String> inertParameters = new HashMap<>(INERT_DEFAULTS);
    final Authority authority;
    final @Nullable DataCenters centers;
    final PredixyCommandTable commands;
    final List<PredixyLatencies.Spec> monitors = new ArrayList<>();
    final ServerPoolConfig servers;

    private PredixyConfig(
            String fileName,
            List<ConfNode> lines,
            @Nullable Address bindOverride,
            Map<Address, Address> addressOverrides) {
        this.fileName = fileName;
        this.lines = lines;
        this.addressOverrides = addressOverrides;
        Map<String, ConfNode> single = new HashMap<>();
        List<PredixyCommand> custom = new ArrayList<>();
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
                case "customcommand" ->
                    line.requireBlock().forEach(command -> custom.add(PredixyCommand.custom(command)));
                default -> parseInert(line);
            }
        }
        ConfNode bindLine = single.get("bind");
        bind = bindOverride != null
                ? bindOverride
                : address(bindLine, bindLine == null ? DEFAULT_BIND : bindLine.value());
        localCenter = text(single.get("localdc"));
        ConfNode idle = single.get("clienttimeout");
        clientTimeoutUs = idle == null ? 0 : idle.number(0, Integer.MAX_VALUE) * 1_000_000L;
        ConfNode memory = single.get("maxmemory");
        maxMemoryBytes = memory == null ? 0 : ConfNode.bytes(memory.value());
        if (memory != null && maxMemoryBytes < 0) {
            throw memory.error("is not a size such as 100M or 2G");
        }
        authority = Authority.of(single.get("authority"));
        centers = DataCenters.of(fileName, single.get("datacenter"), localCenter);
        commands = new PredixyCommandTable(custom);
        monitored.forEach(line -> monitors.add(PredixyLatencies.Spec.of(line, commands)));
        servers = ServerPoolConfig.of(fileName, single, addressOverrides);
    }

    private void parseInert(ConfNode line) {
        for (String name : INERT_DEFAULTS.keySet()) {
            if (line.is(name)) {
                inertParameters.put(name, name.equals("AllowMissLog") ? Boolean.toString(line.flag()) : line.value());
                if (!name.equals("Name") && !name.equals("AllowMissLog")) {
                    line.number(0, Integer.MAX_VALUE);
                }
                return;
            }
        }
        throw line.error("is unknown");
    }

    private static String text(@Nullable ConfNode line) {
        return line == null ? "" : line.value();
    }

    static Address address(@Nullable ConfNode line, String value) {
        int colon = value.lastIndexOf(':');
        String port = value.substring(colon + 1);
        if (colon < 1 || !port.matches("\\d{1,5}") || Integer.parseInt(port) > Address.MAX_PORT) {
            String reason = value
                    + (value.startsWith("/")
                            ? " is a Unix socket; only host:port is supported"
                            : " is not of the form host:port");
            throw line == null ? new IllegalArgumentException(reason) : line.error("is not a valid address: " + reason);
        }
        return new Address(value.substring(0, colon), Integer.parseInt(port));
    }

    /** Returns the listening address. Port 0 selects a free port. */
    public Address bind() {
        return bind;
    }

    /** Returns a copy with another listening address. */
    public PredixyConfig withBind(Address address) {
        return new PredixyConfig(fileName, lines, address, addressOverrides);
    }

    /**
     * Returns a copy whose servers are replaced by position.
     *
     * @param seeds cluster nodes or sentinels
     * @param groups the servers of each group
     * @throws IllegalArgumentException if the file has more groups
     */
    public PredixyConfig withServers(List<Address> seeds, List<List<Address>> groups) {
        Map<Address, Address> moved = new HashMap<>();
        replace(servers.seeds, seeds, moved);
        for (int i = 0; i < servers.groups.size(); i++) {
            List<ServerPoolConfig.Seed> configured = servers.groups.get(i).seeds();
            if (i < groups.size()) {
                replace(configured, groups.get(i), moved);
            } else if (!configured.isEmpty()) { // the proxy would connect to the addresses in the file
                throw new IllegalArgumentException(
                        "the pool has " + servers.groups.size() + " groups, but the deployment has " + groups.size()
                                + " masters. Configure one master per group");
            }
        }
        return new PredixyConfig(fileName, lines, bind, moved);
    }

    private static void replace(
            List<ServerPoolConfig.Seed> configured, List<Address> others, Map<Address, Address> moved) {
        for (int i = 0; i < configured.size() && !others.isEmpty(); i++) {
            moved.put(configured.get(i).address(), others.get(i % others.size()));
        }
    }

    /**
     * Returns a warning for each entry that does not fit a deployment. It starts with the file and line.
     *
     * @param nodes the announced addresses of the Redis nodes
     * @param masterNames the names that the sentinels monitor
     */
    public List<String> mismatches(List<Address> nodes, List<String> masterNames) {
        List<String> warnings = new ArrayList<>();
        if (centers != null) {
            centers.mismatch(nodes).ifPresent(warnings::add);
        }
        for (ServerPoolConfig.GroupConfig group : servers.groups) {
            if (servers.source == ServerPoolConfig.Source.SENTINEL && !masterNames.contains(group.name())) {
                warnings.add(group.location() + ": Group " + group.name() + " is not one of the deployment's masters "
                        + masterNames + ", so its requests get \"ERR no server avaliable\". Pass the name to"
                        + " EmbeddedSentinel.builder().masters(..)");
            }
        }
        return warnings;
    }

    /** Returns a copy with an entry added to the server pool. It overrides entries of the same name. */
    public PredixyConfig with(String name, String value) {
        List<ConfNode> others = new ArrayList<>();
        for (ConfNode line : lines) {
            if (line.key().toLowerCase(Locale.ROOT).endsWith("serverpool")) {
                List<ConfNode> children = new ArrayList<>(line.children());
                children.add(new ConfNode(line.location(), name, Bytes.toByteString(value), List.of()));
                others.add(new ConfNode(line.location(), line.key(), line.rawValue(), children));
            } else {
                others.add(line);
            }
        }
        return new PredixyConfig(fileName, others, bind, addressOverrides);
    }

    /** Returns a copy with {@code text} appended. */
    public PredixyConfig append(String text) {
        List<ConfNode> all = new ArrayList<>(lines);
        all.addAll(ConfParser.parse(new IncludeStack.File(ConfigSource.of("additional lines", text)), NO_INCLUDES));
        return new PredixyConfig(fileName, all, bind, addressOverrides);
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
