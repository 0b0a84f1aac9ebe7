package io.clusterjar.launch.process;

import io.clusterjar.command.CommandSpec;
import io.clusterjar.config.ServerConfig;
import io.clusterjar.launch.LaunchSpec;
import io.clusterjar.launch.Launcher;
import io.clusterjar.launch.StandaloneShape;
import io.clusterjar.runtime.Disks;
import io.clusterjar.runtime.SteppedWorld;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Base class for the {@code redis-server} instances of one deployment. */
abstract sealed class Servers permits Processes, RunningServers {
    private volatile @Nullable List<CommandSpec> commands;

    /**
     * Returns the command table of an embedded node. Must not be called on an event loop: the first call starts a node,
     * and {@code redis-server} processes whose relays stall meanwhile would mark each other as failed.
     */
    final List<CommandSpec> commands() {
        List<CommandSpec> known = commands;
        if (known == null) {
            LaunchSpec one = new LaunchSpec("table", LaunchSpec.alike(new ServerConfig(), 0), Disks.memory(), 1L, 1);
            try (Launcher launcher = Launcher.start(one, new SteppedWorld(1), new StandaloneShape(1, 0))) {
                known = launcher.query(
                        () -> launcher.members().get(0).commands().get());
            }
            commands = known;
        }
        return known;
    }
}
