package io.clusterjar;

import io.clusterjar.config.ConfigKey;
import io.clusterjar.config.ServerConfig;
import io.clusterjar.launch.ClusterShape;
import io.clusterjar.launch.LaunchSpec;
import io.clusterjar.launch.process.NotAllowedException;
import io.clusterjar.launch.process.Processes;
import io.clusterjar.launch.process.RunningServers;
import io.clusterjar.net.Address;
import io.clusterjar.runtime.Disks;
import java.io.File;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Adapts a launch specification to the engines PROCESS and EXTERNAL.
 */
final class RealServers {
    private static final List<String> PROGRAMS = List.of("redis-server", "valkey-server");

    private RealServers() {}

    /** Locates the server executable. */
    private static Path binary() {
        String named = Setting.find(NodeEngine.BINARY_PROPERTY);
        Optional<Path> found = named != null
                ? Optional.of(Path.of(named)).filter(Files::isExecutable)
                : PROGRAMS.stream()
                        .flatMap(program -> Stream.of(
                                        System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                                .map(folder -> Path.of(folder, program)))
                        .filter(Files::isExecutable)
                        .findFirst();
        return found.orElseThrow(() -> new StartFailedException(
                named != null
                        ? NodeEngine.BINARY_PROPERTY + "=" + named + " is not an executable file"
                        : "engine PROCESS: found none of " + PROGRAMS + " on the PATH. Install one, or set "
                                + NodeEngine.BINARY_PROPERTY + " to its path",
                null));
    }

    /** Returns a specification that runs each node as a child process. */
    static LaunchSpec in(LaunchSpec planned) {
        Processes processes = new Processes(binary());
        return new LaunchSpec(
                planned.name(),
                planned.places().stream().map(processes::place).toList(),
                Disks.scratch(planned.name().toLowerCase(Locale.ROOT)),
                planned.seed(),
                1,
                false,
                true);
    }

    /** Returns a specification for the external servers, in the same order as embedded nodes. */
    static LaunchSpec running(LaunchSpec planned, ClusterShape shape, EngineChoice choice) {
        String named = Setting.find(NodeEngine.EXTERNAL_PROPERTY);
        List<String> first = !choice.addresses().isEmpty() || named == null
                ? choice.addresses()
                : List.of(named.strip().split("\\s*,\\s*"));
        if (first.isEmpty()) {
            throw new StartFailedException(
                    "engine EXTERNAL: " + NodeEngine.EXTERNAL_PROPERTY
                            + " is not set. Set it to host:port, or call external(..)",
                    null);
        }
        ExternalData told = choice.data();
        ExternalData data = told != null ? told : Setting.word(NodeEngine.EXTERNAL_DATA_PROPERTY, ExternalData.REFUSE);
        ServerConfig wanted = planned.places().get(0).config().copy();
        String password = Setting.find(NodeEngine.EXTERNAL_PASSWORD_PROPERTY);
        if (password != null) {
            wanted.set(ConfigKey.REQUIREPASS.configName(), password);
        }
        RunningServers.Care care =
                switch (data) {
                    case REFUSE -> RunningServers.Care.REFUSE;
                    case KEEP -> RunningServers.Care.KEEP;
                    case FLUSH -> RunningServers.Care.FLUSH;
                };
        try {
            return new LaunchSpec(
                    planned.name(),
                    new RunningServers(addresses(NodeEngine.EXTERNAL_PROPERTY, first), wanted, care)
                            .places(shape.masters(), shape.replicasPerMaster()),
                    Disks.memory(),
                    planned.seed(),
                    1);
        } catch (NotAllowedException e) {
            throw EngineLimitException.of(e);
        } catch (UncheckedIOException e) {
            throw new StartFailedException("engine EXTERNAL: " + e.getMessage(), e);
        }
    }

    /** Parses {@code host:port} addresses. */
    static List<Address> addresses(String parameter, List<String> texts) {
        List<Address> addresses = new ArrayList<>();
        for (String text : texts) {
            int colon = text.lastIndexOf(':');
            try {
                addresses.add(new Address(
                        text.substring(0, Math.max(0, colon)).replaceAll("[\\[\\]]", ""),
                        Integer.parseInt(text.substring(colon + 1))));
            } catch (IllegalArgumentException e) {
                colon = -1;
            }
            if (colon < 1) {
                throw new IllegalArgumentException(
                        parameter + "=" + text + " is not a host:port address such as 127.0.0.1:7000");
            }
        }
        return addresses;
    }
}
