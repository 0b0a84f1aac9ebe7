package io.clusterjar.internal.data;

import io.clusterjar.ClusterjarException;
import io.clusterjar.engine.cluster.gossip.KnownNode;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.fixture.Fixture;
import io.clusterjar.engine.fixture.FixtureException;
import io.clusterjar.engine.fixture.KeyDistributor;
import io.clusterjar.engine.fixture.RestoreCommands;
import io.clusterjar.engine.node.DataImport;
import io.clusterjar.engine.node.NodeData;
import io.clusterjar.engine.node.RedisNode;
import io.clusterjar.engine.persistence.rdb.RdbRejectedException;
import io.clusterjar.engine.persistence.rdb.RdbVisitor;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.CleanupSteps;
import io.clusterjar.engine.util.LazyLogger;
import io.clusterjar.internal.launch.DataLoader;
import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.internal.launch.ManagedNode;
import io.clusterjar.internal.launch.NodeDefinition;
import io.clusterjar.internal.process.ProcessWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Loads a fixture into the nodes of one deployment. Embedded masters and replicas get their keys directly before they
 * start. Running masters, including server processes, get them as {@code RESTORE} commands.
 */
final class FixtureLoader implements DataLoader {
    private final DataFile file;
    private final ServerConfig config;
    private final Fixture fixture;

    /** True in virtual time, where random faults restart nodes that would have the dump in production. */
    private final boolean alwaysSaves;
    /** The warnings that were logged. Each reset loads the file again. */
    private final Set<String> warnings = ConcurrentHashMap.newKeySet();

    private volatile @Nullable RuntimeException resetFailure;

    FixtureLoader(DataFile file, ServerConfig config, boolean alwaysSaves) {
        this.alwaysSaves = alwaysSaves;
        this.config = config;
        this.file = file;
        fixture = Fixture.of(file);
    }

    @Override
    public void onStart(List<ManagedNode> nodes, boolean reopened) {
        if (isEmbedded(nodes)
                && Shards.dataNodes(nodes).stream().noneMatch(node -> hasStoredState(node.redisNode(), reopened))) {
            importInto(nodes);
        }
    }

    private static boolean isEmbedded(List<ManagedNode> nodes) {
        return nodes.getFirst().kind() == NodeDefinition.Kind.REDIS;
    }

    /** Returns true if the node has loaded data from its files, or has saved that it has none. */
    private boolean hasStoredState(RedisNode node, boolean reopened) {
        return !node.data().isEmpty()
                || (reopened && (config.flag(ConfigKey.APPENDONLY) || config.savePoints().length > 0));
    }

    @Override
    public void checkAvailable() {
        try {
            file.checkUnchanged();
        } catch (FixtureException e) {
            throw failure(e);
        }
    }

    @Override
    public void onReset(List<ManagedNode> nodes) {
        try {
            if (isEmbedded(nodes)) {
                importInto(nodes);
            }
        } catch (FixtureException e) {
            resetFailure = e;
        }
    }

    @Override
    public boolean onReady(Launcher launcher) {
        RuntimeException failed = resetFailure;
        resetFailure = null;
        if (failed != null) {
            throw failure(failed);
        }
        return !isEmbedded(launcher.nodes()) && restore(launcher);
    }

    private static RuntimeException failure(RuntimeException cause) {
        return new ClusterjarException("Cannot load the initial data: " + cause.getMessage(), cause);
    }

    private void warn(String warning) {
        if (warnings.add(warning)) {
            LazyLogger.of(FixtureLoader.class).log(System.Logger.Level.WARNING, file.name() + ": " + warning);
        }
    }

    // ---- nodes that have not started

    private void importInto(List<ManagedNode> nodes) {
        Shards shards = Shards.of(nodes);
        Map<ManagedNode, DataImport> imports = new LinkedHashMap<>();
        try {
            List<List<DataImport>> groups = new ArrayList<>();
            for (ManagedNode master : shards.masters()) {
                List<ManagedNode> members = new ArrayList<>(List.of(master));
                Shards.dataNodes(nodes).stream()
                        .filter(node -> replicates(node.redisNode(), master))
                        .forEach(members::add);
                members.forEach(node -> imports.put(node, node.redisNode().beginImport()));
                groups.add(members.stream().map(imports::get).toList());
            }
            NodeEnvironment env = nodes.getFirst().redisNode().data().env();
            List<List<RdbVisitor>> visitors = groups.stream()
                    .map(group -> group.stream().map(DataImport::visitor).toList())
                    .toList();
            List<byte[]> scripts = fixture.load(new KeyDistributor(
                    config, env.clock().nowMs(), env.memory(), visitors, shards.owners(), this::warn));
            groups.forEach(group -> group.get(0).shareHistoryWith(group.subList(1, group.size())));
            imports.forEach(this::commit);
            imports.keySet().forEach(node -> loadScriptsBeforeStart(scripts, node));
            nodes.stream()
                    .filter(node -> node.kind() == NodeDefinition.Kind.SENTINEL && node.isLoading())
                    .forEach(node -> node.sentinel().stateMachine().restartTimeouts());
        } catch (RuntimeException e) {
            throw abort(imports, e);
        } catch (OutOfMemoryError e) {
            throw abort(imports, new FixtureException(file.name() + ": the data does not fit in the JVM heap", e));
        }
    }

    private boolean replicates(RedisNode node, ManagedNode master) {
        if (!config.flag(ConfigKey.CLUSTER_ENABLED)) {
            return master.isAt(node.view().master());
        }
        KnownNode known = node.cluster().state().myself().master();
        return known != null && known.id().equals(master.redisNode().view().id());
    }

    private void commit(ManagedNode node, DataImport data) {
        try {
            data.commit(alwaysSaves);
        } catch (UncheckedIOException | RdbRejectedException e) {
            throw new FixtureException(file.name() + ": " + node.name() + ": " + e.getMessage(), e);
        }
    }

    private static RuntimeException abort(Map<ManagedNode, DataImport> imports, RuntimeException cause) {
        CleanupSteps steps = new CleanupSteps();
        imports.values().forEach(data -> steps.run(data::abort));
        try {
            steps.rethrow();
        } catch (RuntimeException e) {
            cause.addSuppressed(e);
        }
        return cause;
    }

    /** A command retries the clients that are blocked on imported keys. Before the start, they would get CLUSTERDOWN. */
    private void loadScriptsBeforeStart(List<byte[]> scripts, ManagedNode node) {
        NodeData data = node.redisNode().data();
        data.setBlockedClientsHeld(true);
        try {
            loadScripts(scripts, embeddedWriter(node));
        } finally {
            data.setBlockedClientsHeld(false);
        }
    }

    private static void loadScripts(List<byte[]> scripts, ObjIntConsumer<Args> node) {
        scripts.forEach(source -> node.accept(RestoreCommands.loadScript(source), 0));
    }

    // ---- running nodes

    @Override
    public boolean restore(Launcher launcher) {
        checkAvailable();
        try {
            launcher.atSafepoint(() -> {
                if (isEmbedded(launcher.nodes())) {
                    restoreEmbedded(launcher);
                } else {
                    restoreProcesses(launcher);
                }
            });
            return true;
        } catch (FixtureException | UncheckedIOException e) {
            throw failure(e);
        }
    }

    private void restoreEmbedded(Launcher launcher) {
        List<ManagedNode> nodes = Shards.dataNodes(launcher.nodes());
        long nowMs = nodes.getFirst().redisNode().data().env().clock().nowMs();
        try {
            restore(launcher, nowMs, this::embeddedWriter);
        } finally {
            nodes.forEach(node -> launcher.lifecycle().executeInternal(node, Bytes.latin1("PING"))); // propagates
        }
    }

    private ObjIntConsumer<Args> embeddedWriter(ManagedNode node) {
        NodeData data = node.redisNode().data();
        return (args, database) -> {
            byte[] reply = data.execute(database, args);
            if (reply[0] == '-') {
                throw new FixtureException(file.name() + ": " + node.name() + " refused " + args.text(0) + ": "
                        + Bytes.readable(reply).substring(1).strip());
            }
        };
    }

    private void restoreProcesses(Launcher launcher) {
        Map<ManagedNode, ProcessWriter> writers = new LinkedHashMap<>();
        try {
            // Real servers expire keys by the system clock.
            restore(launcher, System.currentTimeMillis(), node -> writers.computeIfAbsent(node, ProcessWriter::new));
            writers.values().forEach(writer -> writer.flush(config.savePoints().length > 0));
        } finally {
            writers.values().forEach(ProcessWriter::close);
        }
    }

    private static RdbVisitor restoreCommands(ManagedNode master, ObjIntConsumer<Args> writer) {
        return new RestoreCommands(
                writer instanceof ProcessWriter process
                        ? process.dialect()
                        : master.profile().rdbDialect(),
                writer);
    }

    private void restore(Launcher launcher, long nowMs, Function<ManagedNode, ObjIntConsumer<Args>> writers) {
        Shards shards = Shards.of(launcher.nodes());
        List<List<RdbVisitor>> visitors = shards.masters().stream()
                .map(master -> List.of(restoreCommands(master, writers.apply(master))))
                .toList();
        List<byte[]> scripts = fixture.load(
                new KeyDistributor(config, nowMs, launcher.runtime().memory(), visitors, shards.owners(), this::warn));
        Shards.dataNodes(launcher.nodes()).forEach(node -> loadScripts(scripts, writers.apply(node)));
    }
}
