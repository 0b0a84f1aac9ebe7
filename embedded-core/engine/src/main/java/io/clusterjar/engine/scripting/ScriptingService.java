package io.clusterjar.engine.scripting;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.command.CommandSource;
import io.clusterjar.engine.core.BlockedClients;
import io.clusterjar.engine.core.CommandTable;
import io.clusterjar.engine.core.Dataset;
import io.clusterjar.engine.core.ExecutionState;
import io.clusterjar.engine.core.NestedCalls;
import io.clusterjar.engine.core.NodeConditions;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.FunctionLibraries;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.lua.value.LuaString;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Registers the scripting commands of one node, and creates its {@link ScriptRuntime} when it is first needed. */
public final class ScriptingService implements CommandSource, FunctionLibraries.Compiler {
    private final NodeEnvironment env;
    private final Dataset dataset;
    private final ExecutionState execution;
    private final NodeConditions conditions;
    private final CommandTable commands;
    private final BlockedClients blockedClients;
    private final NestedCalls nestedCalls;
    private @Nullable ScriptRuntime runtime;

    /** Registers the scripting commands. Create one instance per engine. */
    public ScriptingService(
            NodeEnvironment env,
            Dataset dataset,
            ExecutionState execution,
            NodeConditions conditions,
            CommandTable commands,
            BlockedClients blockedClients,
            NestedCalls nestedCalls) {
        this.env = env;
        this.dataset = dataset;
        this.execution = execution;
        this.conditions = conditions;
        this.commands = commands;
        this.blockedClients = blockedClients;
        this.nestedCalls = nestedCalls;
        // Runs the only static initializers that the runtime needs now, instead of later under low memory.
        LuaString _ = LuaString.EMPTY;
        commands.addOnFirstUse(this, "scripting");
        dataset.libraries().setCompiler(this);
    }

    @Override
    public List<CommandGroup> createCommands(String family) {
        return List.of(new Scripts(), new Functions());
    }

    @Override
    public FunctionLibraries.Library compile(byte[] source, FunctionLibraries target) {
        return runtime().functions().compileFromSnapshot(source, target);
    }

    ScriptRuntime runtime() {
        ScriptRuntime current = runtime;
        if (current == null) {
            current = new ScriptRuntime(env, dataset, execution, conditions, commands, blockedClients, nestedCalls);
            runtime = current;
        }
        return current;
    }

    /**
     * Returns the SHA-1 and the source of the next scripts that {@code SCRIPT LOAD} or an {@code EVAL} without eviction
     * has cached. The list ends with the script that reaches {@code limitBytes}.
     */
    public List<byte[]> scriptsAfter(String sha, int limitBytes) {
        List<byte[]> pairs = new ArrayList<>();
        long bytes = 0;
        for (CompiledScript script :
                runtime == null ? List.<CompiledScript>of() : runtime.cache().pinnedAfter(sha)) {
            if (bytes >= limitBytes) {
                break;
            }
            pairs.add(Bytes.latin1(script.name()));
            pairs.add(script.source());
            bytes += script.name().length() + script.source().length;
        }
        return pairs;
    }

    /** Returns the SHA-1 of each cached script, sorted. */
    public List<String> scriptNames() {
        return runtime == null ? List.of() : runtime.cache().names();
    }

    /** Returns true if a paused script has run for so long that other clients get {@code BUSY}. */
    public boolean isBusy() {
        ScriptRun run = runtime != null && runtime.runner().isPaused()
                ? runtime.runner().current()
                : null;
        return run != null && run.isBusy;
    }

    /** Returns true if a paused script is deferring other clients and is not yet busy. */
    public boolean isDeferringClients() {
        return runtime != null && runtime.runner().isDeferringClients();
    }

    /** Continues such a script for up to two seconds, for a caller that cannot be blocked. */
    public void drain() {
        if (runtime != null) {
            runtime.runner().drain();
        }
    }

    /** Finishes a paused script before shutdown. Gives up after a few seconds. */
    public void finish() {
        if (runtime != null) {
            runtime.runner().finish();
        }
    }

    /** Aborts running scripts and deletes all scripts and functions. */
    public void reset() {
        if (runtime != null) {
            runtime.reset();
        }
    }

    private final class Scripts implements CommandGroup {
        @Override
        public CommandDefinition[] definitions() {
            return ScriptCommand.values();
        }

        @Override
        public int flags(CommandDefinition definition, Args args, int commandFlags) {
            return runtime().scriptCommands().flags(definition, args, commandFlags);
        }

        @Override
        public CallOutcome run(CommandDefinition definition, Call call) {
            return runtime().scriptCommands().run(definition, call);
        }
    }

    private final class Functions implements CommandGroup {
        @Override
        public CommandDefinition[] definitions() {
            return FunctionCommand.values();
        }

        @Override
        public int flags(CommandDefinition definition, Args args, int commandFlags) {
            return runtime().functionCommands().flags(args, commandFlags);
        }

        @Override
        public CallOutcome run(CommandDefinition definition, Call call) {
            return runtime().functionCommands().run(definition, call);
        }
    }
}
