package io.clusterjar.internal.process;

import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.internal.launch.LaunchSpec;
import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.internal.launch.StandaloneLayout;
import io.clusterjar.runtime.DiskFactory;
import io.clusterjar.runtime.VirtualTimeRuntime;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Base class for the {@code redis-server} instances of one deployment. */
abstract sealed class RemoteServers permits ProcessServers, ExternalServers {
    private volatile @Nullable List<CommandSpec> commands;

    /**
     * Returns the command table of an embedded node. Must not be called on an event loop: the first call starts a node,
     * and {@code redis-server} processes whose relays stall meanwhile would mark each other as failed.
     */
    final List<CommandSpec> commands() {
        List<CommandSpec> known = commands;
        if (known == null) {
            LaunchSpec spec = new LaunchSpec(
                    "table", LaunchSpec.uniformNodes(new ServerConfig(), 0), DiskFactory.memory(), 1L, 1);
            try (Launcher launcher = Launcher.start(spec, new VirtualTimeRuntime(1), new StandaloneLayout(1, 0))) {
                known = launcher.query(() -> launcher.nodes().get(0).commands().get());
            }
            commands = known;
        }
        return known;
    }
}
