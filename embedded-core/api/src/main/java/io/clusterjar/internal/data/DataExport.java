package io.clusterjar.internal.data;

import io.clusterjar.ClusterjarException;
import io.clusterjar.NodeEngine;
import io.clusterjar.engine.fixture.DefinitionCommands;
import io.clusterjar.engine.fixture.FixtureException;
import io.clusterjar.engine.fixture.KeyDistributor;
import io.clusterjar.engine.fixture.MergedRdb;
import io.clusterjar.engine.node.NodeData;
import io.clusterjar.engine.node.NodeStatus;
import io.clusterjar.engine.persistence.rdb.RdbSink;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.internal.launch.ManagedNode;
import io.clusterjar.internal.launch.OutsideNodes;
import io.clusterjar.internal.process.ProcessExport;
import io.clusterjar.runtime.os.ConfigFiles;
import io.clusterjar.runtime.os.FileAccess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Writes the data of a deployment to one RDB file, which it replaces atomically. */
public final class DataExport {
    private DataExport() {}

    /**
     * Writes the keys and functions of all masters as one RDB file, and replaces {@code file} atomically.
     *
     * @param portable true to write what a real server cannot load to a second file, as commands
     */
    public static void write(Deployment deployment, Path file, boolean portable) {
        Objects.requireNonNull(file, "file");
        deployment.checkOpen();
        deployment.requireManaged(portable ? "exportPortableData(..)" : "exportData(..)");
        Path target = file.toAbsolutePath();
        try {
            RdbFiles.replace(target, FileAccess.DEFAULT, (out, _) -> {
                DefinitionCommands commands = portable ? new DefinitionCommands() : null;
                deployment.atSafepoint(() -> write(deployment, RdbFiles.sinkOf(out), commands));
                if (commands != null) {
                    RdbFiles.writeCommands(target, FileAccess.DEFAULT, commands);
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot export the data to " + target + ": " + ConfigFiles.reason(e), e);
        } catch (UncheckedIOException e) {
            throw new UncheckedIOException("Cannot export the data to " + target + ": " + e.getMessage(), e.getCause());
        } catch (FixtureException e) {
            throw new ClusterjarException("Cannot export the data: " + e.getMessage(), e);
        }
    }

    private static void write(Deployment deployment, RdbSink sink, @Nullable DefinitionCommands portable) {
        Shards shards = shardsOf(deployment);
        if (deployment.engine() == NodeEngine.PROCESS) {
            ProcessExport.write(shards.masters(), shards.owners(), sink);
            return;
        }
        List<NodeData> masters = new ArrayList<>();
        for (ManagedNode master : shards.masters()) {
            NodeData data = master.redisNode().data();
            boolean loading = master.isLoading() || data.isLoading();
            if (loading || !data.finishScript()) {
                throw new FixtureException(master.name() + (loading ? " is loading" : " is running a script"));
            }
            masters.add(data);
        }
        new MergedRdb(masters, shards.owners(), portable).writeTo(sink);
    }

    /** Returns the current masters, or throws if a part of the data has none. */
    private static Shards shardsOf(Deployment deployment) {
        Launcher launcher = deployment.launcher();
        if (!deployment.topology().masterNames().isEmpty()) {
            return new Shards(
                    deployment.topology().masterNames().stream()
                            .map(name -> deployment
                                    .findMasterOf(name)
                                    .orElseThrow(() -> new FixtureException(name + " has no running master")))
                            .map(Server::managedNode)
                            .toList(),
                    false);
        }
        Optional<ManagedNode> replica =
                deployment.topology().isCluster() ? Optional.empty() : findReplicaOfOutsideMaster(launcher.nodes());
        if (replica.isPresent()) {
            return new Shards(List.of(replica.get()), false);
        }
        Optional<Address> outside = OutsideNodes.findMaster(launcher);
        if (outside.isPresent()) {
            throw new FixtureException("the master at " + outside.get() + " is outside this deployment, so its keys"
                    + " would be missing. Move its data here first, or save each master with redis-cli --rdb");
        }
        Shards shards = Shards.of(launcher.nodes());
        if (shards.masters().isEmpty()) {
            throw new FixtureException("no master is running");
        } else if (deployment.topology().isCluster()) {
            requireAssignedSlotsUp(shards, launcher.nodes());
        } else {
            requireGroupsUp(deployment, launcher);
        }
        return shards;
    }

    /** Returns the most advanced replica if no node is a master, and all the data comes from one outside master. */
    private static Optional<ManagedNode> findReplicaOfOutsideMaster(List<ManagedNode> nodes) {
        long outsideMasters = nodes.stream()
                .flatMap(node -> node.status().masterAddress().stream())
                .filter(master -> nodes.stream().noneMatch(node -> node.isAt(master)))
                .distinct()
                .count();
        if (outsideMasters != 1 || nodes.stream().anyMatch(node -> node.status().master())) {
            return Optional.empty();
        }
        List<ManagedNode> running = Shards.dataNodes(nodes);
        Optional<ManagedNode> best = running.stream()
                .filter(node -> !isEmptyAndUnlinked(node.status()))
                .max(Comparator.comparing((ManagedNode node) -> node.status().linkUp())
                        .thenComparingLong(node -> node.status().offset()));
        if (best.isEmpty() && !running.isEmpty()) {
            throw new FixtureException(running.getFirst().name() + " has no keys and is not in sync with its master");
        }
        return best;
    }

    /** Returns true for a replica that may never have received its master's data. */
    static boolean isEmptyAndUnlinked(NodeStatus status) {
        return !status.master() && !status.linkUp() && status.keys() == 0;
    }

    private static void requireAssignedSlotsUp(Shards shards, List<ManagedNode> nodes) {
        int[] owners = Objects.requireNonNull(shards.owners());
        List<ManagedNode> down = nodes.stream()
                .filter(node ->
                        node.state() == ManagedNode.State.DOWN && node.status().master())
                .toList();
        int[] lastOwners = Objects.requireNonNull(new Shards(down, true).owners());
        for (int slot = 0; slot < Slots.COUNT; slot++) {
            if (owners[slot] == KeyDistributor.NO_SHARD && lastOwners[slot] != KeyDistributor.NO_SHARD) {
                throw new FixtureException("slot " + slot + " has no running master; "
                        + down.get(lastOwners[slot]).name() + " is down");
            }
        }
    }

    /** A master that is down has been replaced if there are as many masters as at the start. */
    private static void requireGroupsUp(Deployment deployment, Launcher launcher) {
        long initial = launcher.nodes().stream()
                .filter(node -> node.startRole().isMaster())
                .count();
        if (Shards.of(launcher.nodes()).masters().size() >= initial) {
            return;
        }
        for (Server node : deployment.nodes()) {
            ManagedNode managed = node.managedNode();
            if (managed.state() == ManagedNode.State.DOWN && managed.status().master()) {
                throw new FixtureException("the master " + node.name() + " is down");
            }
        }
    }
}
