package io.clusterjar.engine.node;

import io.clusterjar.engine.admin.InfoSections;
import io.clusterjar.engine.cluster.ClusterAgent;
import io.clusterjar.engine.cluster.fanout.ClusterShards;
import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandCatalogue;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.module.KeyspaceListener;
import io.clusterjar.engine.module.ModuleContext;
import io.clusterjar.engine.module.ModuleInstance;
import io.clusterjar.engine.module.ModuleSet;
import io.clusterjar.engine.module.ServerModule;
import io.clusterjar.engine.module.Shards;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.port.net.Net;
import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.store.Keyspace;
import io.clusterjar.engine.store.ModuleType;
import io.clusterjar.engine.store.ModuleTypes;
import io.clusterjar.engine.util.NodeLog;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Starts the modules of one engine, and connects them to its commands, keys and {@code INFO}. */
public final class ModuleHost {
    private final Engine engine;
    private final List<ModuleInstance> instances = new ArrayList<>();
    private final List<KeyspaceListener> listeners = new ArrayList<>();
    private final ModuleKeyEvents events;
    private final @Nullable ClusterAgent cluster;
    private final @Nullable Net net;
    /** Null until a module asks for it. */
    private @Nullable ClusterShards shards;

    /**
     * Starts the modules of the engine's configuration. Call it before commands are renamed and users are loaded.
     *
     * @throws IllegalArgumentException if a module is missing or a parameter is invalid
     */
    public ModuleHost(Engine engine, InfoSections info) {
        this(engine, info, null, null);
    }

    /** Starts the modules of a node, which is in cluster mode unless {@code cluster} is null. */
    ModuleHost(Engine engine, InfoSections info, @Nullable ClusterAgent cluster, @Nullable Net net) {
        this.engine = engine;
        this.cluster = cluster;
        this.net = net;
        events = new ModuleKeyEvents(listeners, engine.role(), engine.env().memory());
        ModuleSet modules = ModuleSet.of(engine.env().config());
        engine.commands().setModuleCategories(modules.aclCategories());
        for (ServerModule module : modules.modules()) {
            start(module, modules.catalogue(module), info);
        }
        if (ModuleTypes.of(engine.env().config()).all().stream().anyMatch(ModuleType::refersToKeys)) {
            engine.dataset().databases().all().forEach(Database::trackReferences);
        }
        if (!listeners.isEmpty()) {
            engine.dataset().keyEvents().add(events).setEnabled(true);
            engine.callListeners().add(events);
        }
    }

    private void start(ServerModule module, CommandCatalogue catalogue, InfoSections info) {
        ModuleInstance instance =
                module.start(new Context(this, engine, engine.env().random().fork("module-" + module.id())));
        instances.add(instance);
        for (CommandGroup group : instance.commands()) {
            for (CommandDefinition definition : group.definitions()) {
                if (definition.spec(catalogue) == null) {
                    throw new IllegalStateException(
                            "handler=" + definition.name() + " has no entry in " + module.commandFiles());
                }
            }
            engine.commands().add(new UpToDateGroup(group, events), catalogue);
        }
        KeyspaceListener listener = instance.listener();
        if (listener != null) {
            listeners.add(listener);
        }
        String line = "name=" + module.name() + ",ver="
                + module.version(engine.env().config().profile())
                + ",api=1,filters=0,usedby=[],using=[],options=[handle-io-errors]";
        info.add(InfoSections.Name.MODULES, out -> out.add("module", line));
        info.addModule(module.name(), instance::info);
    }

    private @Nullable Shards shards() {
        if (shards == null && cluster != null && net != null) {
            shards = new ClusterShards(engine, cluster, net);
        }
        return shards;
    }

    private boolean isInStep() {
        return shards != null && shards.step() != null;
    }

    void reset() {
        if (shards != null) {
            shards.reset();
        }
        instances.forEach(ModuleInstance::reset);
    }

    void close() {
        if (shards != null) {
            shards.close();
        }
        instances.forEach(ModuleInstance::close);
    }

    /** Delivers the waiting key events before each command. */
    private record UpToDateGroup(CommandGroup group, ModuleKeyEvents events) implements CommandGroup {
        @Override
        public CommandDefinition[] definitions() {
            return group.definitions();
        }

        @Override
        public int flags(CommandDefinition definition, Args args, int commandFlags) {
            return group.flags(definition, args, commandFlags);
        }

        @Override
        public CallOutcome run(CommandDefinition definition, Call call) {
            events.deliver(call.mustObey());
            return group.run(definition, call);
        }
    }

    private record Context(ModuleHost host, Engine engine, RandomSource random) implements ModuleContext {
        @Override
        public ServerConfig config() {
            return engine.env().config();
        }

        @Override
        public long nowMs() {
            return engine.env().nowMs();
        }

        @Override
        public long monotonicNs() {
            return engine.env().clock().monotonicNs();
        }

        @Override
        public Timers timers() {
            return engine.env().timers();
        }

        @Override
        public Memory memory() {
            return engine.env().memory();
        }

        @Override
        public boolean isAboveMaxMemory() {
            long maxBytes = config().number(ConfigKey.MAXMEMORY);
            return maxBytes > 0 && engine.usedMemory().countedBytes() > maxBytes;
        }

        @Override
        public NodeLog log() {
            return engine.env().log();
        }

        @Override
        public Keyspace keyspace() {
            return engine.dataset().databases();
        }

        @Override
        public @Nullable Shards shards() {
            return host.shards();
        }

        @Override
        public boolean isMaster() {
            return !engine.role().isReplica();
        }

        @Override
        public void execute(int database, Args command) {
            engine.nestedCalls().runWhenIdle(() -> engine.inProcessCalls().executeInternal(database, command));
        }

        @Override
        public void runWhenIdle(Runnable action) {
            engine.nestedCalls().runWithCurrentTimeWhenIdle(action);
        }

        @Override
        public boolean canPostpone(Call call) {
            return host.isInStep() || (EngineCall.of(call).mayBlock() && !call.mustObey());
        }

        @Override
        public CallOutcome postpone(Call call) {
            return host.isInStep()
                    ? ClusterShards.postponeStep(call)
                    : engine.blockedClients().awaitModule(EngineCall.of(call));
        }

        @Override
        public void retryPostponed() {
            engine.blockedClients().onModuleReady();
        }
    }
}
