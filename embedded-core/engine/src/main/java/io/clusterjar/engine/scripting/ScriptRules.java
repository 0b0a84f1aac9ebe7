package io.clusterjar.engine.scripting;

import io.clusterjar.engine.acl.Denial;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.command.KeyFinder;
import io.clusterjar.engine.command.KeyFlag;
import io.clusterjar.engine.core.Caller;
import io.clusterjar.engine.core.Command;
import io.clusterjar.engine.core.CommandCheck.Stage;
import io.clusterjar.engine.core.ExecutionState;
import io.clusterjar.engine.core.NestedCalls;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.core.Rejection;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.profile.VersionedError;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.slot.Slots;
import org.jspecify.annotations.Nullable;

/** Checks each command of a running script against the script's flags, its earlier writes and the node's state. */
final class ScriptRules {
    private static final int NO_SLOT = -1;

    final ServerProfile profile;
    private final CompiledScript script;
    private final Caller caller;
    private final NodeEnvironment env;
    private final ExecutionState execution;
    private final NestedCalls calls;
    private final boolean readOnly;
    /** True if all keys must hash to the same slot. */
    private final boolean singleSlot;

    private int slot = NO_SLOT;
    private boolean hasWritten;

    /** Creates the rules for one execution. The keys of the {@code declared} request determine the slot. */
    ScriptRules(
            CompiledScript script,
            boolean readOnly,
            Caller caller,
            NodeEnvironment env,
            ExecutionState execution,
            NestedCalls nestedCalls,
            Command command,
            Args declared) {
        profile = env.config().profile();
        this.env = env;
        this.script = script;
        this.caller = caller;
        this.readOnly = readOnly || script.has(ScriptFlag.NO_WRITES);
        this.execution = execution;
        calls = nestedCalls;
        singleSlot =
                env.clusterEnabled() && !script.has(ScriptFlag.EVAL_COMPAT_MODE | ScriptFlag.ALLOW_CROSS_SLOT_KEYS);
        if (singleSlot) {
            slot = slotOf(command, declared);
        }
    }

    private static int slotOf(Command command, Args args) {
        KeyFinder keys = new KeyFinder();
        if (keys.findEffective(command.spec(), args) == 0 || (keys.flags(0) & KeyFlag.NOT_KEY) != 0) {
            return NO_SLOT;
        }
        int argIndex = keys.argIndex(0);
        return Slots.slotOf(args.buffer(), args.offset(argIndex), args.length(argIndex));
    }

    /** Returns true if the script has called a write command and can no longer be killed. */
    boolean hasWritten() {
        return hasWritten;
    }

    /** Returns the error reply for a command that is not allowed, or null. */
    @Nullable
    String check(Command command, Args args) {
        if (command.has(CommandFlag.NOSCRIPT)
                && !(calls.allowsNoScriptCommands() && NoScriptOverride.allows(command, args))) {
            return profile.text(VersionedError.NOT_ALLOWED_IN_SCRIPT);
        }
        boolean isChecked = calls.needsChecks(caller, command);
        String forbidden = isChecked ? checkCaller(command, args) : null;
        if (forbidden != null) {
            return forbidden;
        } else if (readOnly && (command.spec().flags() & (CommandFlag.WRITE | CommandFlag.MAY_REPLICATE)) != 0) {
            return "ERR Write commands are not allowed from read-only scripts.";
        } else if (execution.isForked() && command.has(CommandFlag.ADMIN)) {
            return "ERR This command may change the server state and requires SCRIPT DEBUG SYNC";
        }
        boolean writes = command.has(CommandFlag.WRITE);
        if (writes && !calls.canPropagateMore()) {
            return CommandError.outOfMemory().text();
        }
        String error = isChecked ? checkState(command, args, writes) : null;
        hasWritten |= writes && error == null;
        return error;
    }

    /** Checks for a stale replica, then the ACL rules. */
    private @Nullable String checkCaller(Command command, Args args) {
        if (calls.check(Stage.STALENESS, caller, command, args) != null) {
            return "ERR Can not execute the command on a stale replica";
        }
        Rejection forbidden = caller.isRestricted() ? calls.check(Stage.PERMISSIONS, caller, command, args) : null;
        return forbidden == null ? null : aclError(forbidden);
    }

    private @Nullable String checkState(Command command, Args args, boolean writes) {
        Rejection rejection = writes && !hasWritten ? checkFirstWrite(command, args) : null;
        if (rejection != null) {
            return env.explain(rejection.text());
        }
        Rejection redirect = calls.check(Stage.SLOTS, caller, command, args);
        if (redirect != null) {
            return "ERR " + clusterError(redirect.text());
        }
        if (singleSlot && command.hasKeys()) {
            int next = slotOf(command, args);
            if (slot != NO_SLOT && next != NO_SLOT && next != slot) {
                return "ERR Script attempted to access keys that do not hash to the same slot";
            }
            slot = next == NO_SLOT ? slot : next;
        }
        return null;
    }

    private String aclError(Rejection rejection) {
        Denial denial = rejection.denial();
        if (denial == null) {
            return rejection.text();
        }
        calls.notifyDenied(caller.client(), Denial.Context.LUA, denial);
        return "ERR ACL failure in script: " + denial.text();
    }

    /** Checks the node's state before the first write. Later writes are not checked, to keep the script atomic. */
    private @Nullable Rejection checkFirstWrite(Command command, Args args) {
        for (Stage stage : new Stage[] {Stage.ROLE, Stage.DISK, Stage.AOF, Stage.SPACE, Stage.REPLICAS, Stage.MEMORY}) {
            boolean exempt = stage == Stage.MEMORY && script.has(ScriptFlag.ALLOW_OOM);
            Rejection rejection = exempt ? null : calls.check(stage, caller, command, args);
            if (rejection != null) {
                return rejection;
            }
        }
        return null;
    }

    /** Translates a cluster error or redirect, which a script cannot follow, to Redis' script error. */
    private static String clusterError(String rejection) {
        if (!rejection.startsWith("CLUSTERDOWN") || rejection.endsWith("not served")) {
            return "Script attempted to access a non local key in a cluster node";
        }
        return rejection.endsWith("read commands")
                ? "Script attempted to execute a write command while the cluster is down and readonly"
                : "Script attempted to execute a command while the cluster is down";
    }
}
