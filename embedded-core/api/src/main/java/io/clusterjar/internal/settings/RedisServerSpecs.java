package io.clusterjar.internal.settings;

import io.clusterjar.ExternalData;
import io.clusterjar.NodeEngine;
import io.clusterjar.StartFailedException;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ImportedFiles;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.profile.LaterRelease;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.internal.EngineLimits;
import io.clusterjar.internal.launch.ClusterLayout;
import io.clusterjar.internal.launch.LaunchSpec;
import io.clusterjar.internal.process.ExternalServerException;
import io.clusterjar.internal.process.ExternalServers;
import io.clusterjar.internal.process.ProcessServers;
import io.clusterjar.internal.process.ServerIdentity;
import io.clusterjar.runtime.DiskFactory;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Adapts a launch specification to the engines PROCESS and EXTERNAL.
 */
public final class RedisServerSpecs {
    private static final List<String> EXECUTABLES = List.of("redis-server", "valkey-server");

    private RedisServerSpecs() {}

    /** Locates the server executable. For a Valkey version, {@code valkey-server} takes precedence. */
    private static Optional<Path> locate(ServerProfile profile) {
        Stream<String> names =
                profile.isValkey() ? EXECUTABLES.stream().sorted(Comparator.reverseOrder()) : EXECUTABLES.stream();
        String configured = SystemSettings.find(NodeEngine.BINARY_PROPERTY);
        return configured != null
                ? Optional.of(Path.of(configured)).filter(Files::isExecutable)
                : names.flatMap(executable -> Stream.of(
                                        System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                                .map(directory -> Path.of(directory, executable)))
                        .filter(Files::isExecutable)
                        .findFirst();
    }

    private static Path findExecutable(ServerProfile profile) {
        String configured = SystemSettings.find(NodeEngine.BINARY_PROPERTY);
        return locate(profile)
                .orElseThrow(() -> new StartFailedException(
                        configured != null
                                ? NodeEngine.BINARY_PROPERTY + "=" + configured + " is not an executable file"
                                : "engine PROCESS: found none of " + EXECUTABLES + " on the PATH. Install one, or set "
                                        + NodeEngine.BINARY_PROPERTY + " to its path",
                        null));
    }

    /** Returns true if the engine starts processes of this release or a later one. */
    static boolean startsServerOf(LaterRelease release, EngineOptions options) {
        return options.resolve() == NodeEngine.PROCESS
                && identify(findExecutable(Versions.profileOf(options.version())))
                        .filter(identity -> identity.isAtLeast(release))
                        .isPresent();
    }

    /**
     * Returns the closest version if the engine starts processes of a later release. The user cannot request that
     * version, because the executable must then have it.
     */
    public static Optional<ServerProfile> closestToLaterServer(EngineOptions options) {
        if (options.version() != null || options.resolve() != NodeEngine.PROCESS) {
            return Optional.empty();
        }
        return locate(Versions.profileOf(null))
                .flatMap(RedisServerSpecs::identify)
                .flatMap(identity -> Stream.of(LaterRelease.values())
                        .filter(identity::isAtLeast)
                        .findFirst())
                .map(LaterRelease::closest);
    }

    private static Optional<ServerIdentity> identify(Path executable) {
        try {
            return ServerIdentity.ofExecutable(executable);
        } catch (IOException e) {
            throw new StartFailedException("engine PROCESS: " + e.getMessage(), e);
        }
    }

    private static void requireVersion(Path executable, ServerProfile requested) {
        Optional<ServerIdentity> actual = identify(executable);
        if (actual.filter(identity -> identity.is(requested)).isEmpty()) {
            throw new StartFailedException(
                    "engine PROCESS: version=" + requested.id() + " was requested, but " + executable + " is "
                            + ServerIdentity.describe(actual) + ". Set " + NodeEngine.BINARY_PROPERTY
                            + " to an executable of that version, or do not request a version",
                    null);
        }
    }

    /** Returns a specification that runs each node as a child process. The executable must have a requested version. */
    public static LaunchSpec forProcesses(LaunchSpec planned, EngineOptions options) {
        ServerProfile profile = Versions.profileOf(options.version());
        Path executable = findExecutable(profile);
        if (options.version() != null) {
            requireVersion(executable, profile);
        }
        ProcessServers processes = new ProcessServers(executable);
        return new LaunchSpec(
                planned.name(),
                planned.definitions().stream().map(processes::asProcess).toList(),
                DiskFactory.temporary(planned.name().toLowerCase(Locale.ROOT)),
                planned.seed(),
                1,
                false,
                true,
                planned.initialData(),
                null,
                planned.clock(),
                false);
    }

    /** Returns a specification for the external servers, in the same order as embedded nodes. */
    public static LaunchSpec forExternal(LaunchSpec planned, ClusterLayout shape, EngineOptions options) {
        String configured = SystemSettings.find(NodeEngine.EXTERNAL_PROPERTY);
        List<String> seeds = !options.addresses().isEmpty() || configured == null
                ? options.addresses()
                : List.of(configured.strip().split("\\s*,\\s*"));
        if (seeds.isEmpty()) {
            throw new StartFailedException(
                    "engine EXTERNAL: " + NodeEngine.EXTERNAL_PROPERTY
                            + " is not set. Set it to host:port, or call external(..)",
                    null);
        }
        ExternalData configuredData = options.data();
        ExternalData data = configuredData != null
                ? configuredData
                : SystemSettings.findEnum(NodeEngine.EXTERNAL_DATA_PROPERTY, ExternalData.REFUSE);
        ServerConfig config = planned.definitions().getFirst().config().copy();
        String password = SystemSettings.find(NodeEngine.EXTERNAL_PASSWORD_PROPERTY);
        if (password != null) {
            config.set(ConfigKey.REQUIREPASS.configName(), password);
            config.imported(new ImportedFiles(null, "", null, config.imported().overridden()));
        }
        ExternalServers.DataPolicy policy = switch (data) {
            case REFUSE -> ExternalServers.DataPolicy.REFUSE;
            case KEEP -> ExternalServers.DataPolicy.KEEP;
            case FLUSH -> ExternalServers.DataPolicy.FLUSH;
        };
        try {
            return new LaunchSpec(
                    planned.name(),
                    new ExternalServers(
                                    parseAddresses(NodeEngine.EXTERNAL_PROPERTY, seeds),
                                    config,
                                    policy,
                                    options.version() != null)
                            .discover(shape.masters(), shape.replicasPerMaster()),
                    DiskFactory.memory(),
                    planned.seed(),
                    1);
        } catch (ExternalServerException e) {
            throw EngineLimits.of(e);
        } catch (UncheckedIOException e) {
            throw new StartFailedException("engine EXTERNAL: " + e.getMessage(), e);
        }
    }

    /** Parses {@code host:port} addresses. */
    public static List<Address> parseAddresses(String parameter, List<String> texts) {
        List<Address> addresses = new ArrayList<>();
        for (String text : texts) {
            int colon = text.lastIndexOf(':');
            try {
                addresses.add(new Address(
                        text.substring(0, Math.max(0, colon)).replaceAll("[\\[\\]]", ""),
                        Integer.parseInt(text.substring(colon + 1))));
            } catch (IllegalArgumentException _) {
                colon = -1;
            }
            if (colon < 1) {
                throw new IllegalArgumentException(
                        parameter + "=" + text + " is not a host:port address such as 127.0.0.1:7000");
            }
        }
        return addresses;
    }

    /** Rejects options that real servers do not support. */
    public static void requireSupported(
            NodeEngine engine, LaunchSpec launch, ClusterLayout shape, boolean hasSentinels) {
        ServerConfig config = launch.definitions().getFirst().config();
        Map<String, Boolean> features = new LinkedHashMap<>();
        features.put("sentinels", hasSentinels);
        features.put("tls()", config.number(ConfigKey.PORT) == 0);
        features.put("journal(true)", launch.journal());
        features.put("recordRequests(true)", Boolean.TRUE.equals(launch.recordRequests()));
        features.put("openBus()", launch.openBus());
        features.put("storage(..)", !launch.disks().equals(DiskFactory.memory()));
        features.put("rename-command", !config.commandRenames().isEmpty());
        features.put("modules(..)", engine == NodeEngine.PROCESS && config.hasModules());
        features.put("unformed(..)", engine == NodeEngine.EXTERNAL && !shape.joined());
        features.forEach((feature, used) -> {
            if (used) {
                throw EngineLimits.embeddedOnly(feature, engine);
            }
        });
        if (engine == NodeEngine.EXTERNAL && config.imported().acl() != null) {
            throw EngineLimits.managedOnly("aclFile(..)");
        }
        if (engine == NodeEngine.EXTERNAL && launch.initialData() != null) {
            throw EngineLimits.managedOnly("initialData(..)");
        }
        if (engine == NodeEngine.PROCESS) {
            StartChecks.requireNoAddressParameters(config);
        }
    }
}
