package io.clusterjar.engine.scripting;

import io.clusterjar.command.CommandError;
import io.clusterjar.command.CommandFlag;
import io.clusterjar.command.KeyFinder;
import io.clusterjar.command.KeyFlag;
import io.clusterjar.engine.Caller;
import io.clusterjar.engine.Check.Stage;
import io.clusterjar.engine.Command;
import io.clusterjar.engine.Engine;
import io.clusterjar.engine.InnerCalls;
import io.clusterjar.engine.Refusal;
import io.clusterjar.engine.acl.Denial;
import io.clusterjar.protocol.Args;
import io.clusterjar.slot.Slots;
import org.jspecify.annotations.Nullable;

/** Checks each command of a running script against the script's flags, its earlier writes and the node's state. */
final class ScriptRules {
    private static final int NO_SLOT = -1;

    private final Script script;
    private final Caller caller;
    private final InnerCalls calls;
    private final boolean readOnly;
    /** True if all keys must hash to the same slot. */
    private final boolean oneSlot;

    private int slot = NO_SLOT;
    private boolean hasWritten;

    /** Creates the rules for one execution. The keys of the {@code declared} request determine the slot. */
    ScriptRules(Script script, boolean readOnly, Caller caller, Engine engine, Command command, Args declared) {
        this.script = script;
        this.caller = caller;
        this.readOnly = readOnly || script.has(ScriptFlag.NO_WRITES);
        calls = engine.innerCalls();
        oneSlot = engine.clusterEnabled() && !script.has(ScriptFlag.SILENT | ScriptFlag.ALLOW_CROSS_SLOT_KEYS);
        if (oneSlot) {
            slot = slotOf(command, declared);
        }
    }

    private static int slotOf(Command command, Args args) {
        KeyFinder keys = new KeyFinder();
        if (keys.findUsed(command.spec(), args) == 0 || (keys.flags(0) & KeyFlag.NOT_KEY) != 0) {
            return NO_SLOT;
        }
        int word = keys.word(0);
        return Slots.slotOf(args.buffer(), args.offset(word), args.length(word));
    }

    /** Returns true if the script has called a write command and can no longer be killed. */
    boolean hasWritten() {
        return hasWritten;
    }

    /** Returns the error reply for a command that is not allowed, or null. */
    @Nullable
    String refuse(Command command, Args args) {
        if (command.has(CommandFlag.NOSCRIPT)
                && !(calls.allowsNoScriptCommands() && NoScriptOverride.allows(command, args))) {
            return "ERR This Redis command is not allowed from script";
        }
        boolean isJudged = calls.isJudged(caller, command);
        String forbidden = isJudged ? judgeCaller(command, args) : null;
        if (forbidden != null) {
            return forbidden;
        } else if (readOnly && (command.spec().flags() & (CommandFlag.WRITE | CommandFlag.MAY_REPLICATE)) != 0) {
            return "ERR Write commands are not allowed from read-only scripts.";
        } else if (calls.isForked() && command.has(CommandFlag.ADMIN)) {
            return "ERR This command may change the server state and requires SCRIPT DEBUG SYNC";
        }
        boolean writes = command.has(CommandFlag.WRITE);
        if (writes && !calls.canTellMore()) {
            return CommandError.outOfMemory().text();
        }
        String error = isJudged ? judge(command, args, writes) : null;
        hasWritten |= writes && error == null;
        return error;
    }

    /** Checks for a stale replica, then the ACL rules. */
    private @Nullable String judgeCaller(Command command, Args args) {
        if (calls.judge(Stage.STALENESS, caller, command, args) != null) {
            return "ERR Can not execute the command on a stale replica";
        }
        Refusal forbidden = calls.judge(Stage.PERMISSIONS, caller, command, args);
        return forbidden == null ? null : notAllowed(forbidden);
    }

    private @Nullable String judge(Command command, Args args, boolean writes) {
        Refusal refusal = writes && !hasWritten ? judgeFirstWrite(command, args) : null;
        if (refusal != null) {
            return refusal.text();
        }
        Refusal elsewhere = calls.judge(Stage.SLOTS, caller, command, args);
        if (elsewhere != null) {
            return "ERR " + inCluster(elsewhere.text());
        }
        if (oneSlot && command.keyed()) {
            int next = slotOf(command, args);
            if (slot != NO_SLOT && next != NO_SLOT && next != slot) {
                return "ERR Script attempted to access keys that do not hash to the same slot";
            }
            slot = next == NO_SLOT ? slot : next;
        }
        return null;
    }

    private String notAllowed(Refusal refusal) {
        Denial denial = refusal.denial();
        if (denial == null) {
            return refusal.text();
        }
        calls.denied(caller.client(), Denial.Context.LUA, denial);
        return "ERR ACL failure in script: " + denial.text();
    }

    /** Checks the node's state before the first write. Later writes are not checked, to keep the script atomic. */
    private @Nullable Refusal judgeFirstWrite(Command command, Args args) {
        for (Stage stage : new Stage[] {Stage.ROLE, Stage.DISK, Stage.LOG, Stage.REPLICAS, Stage.MEMORY}) {
            boolean excused = stage == Stage.MEMORY && script.has(ScriptFlag.ALLOW_OOM);
            Refusal refusal = excused ? null : calls.judge(stage, caller, command, args);
            if (refusal != null) {
                return refusal;
            }
        }
        return null;
    }

    /** Translates a cluster error or redirect, which a script cannot follow, to Redis' script error. */
    private static String inCluster(String refusal) {
        if (!refusal.startsWith("CLUSTERDOWN") || refusal.endsWith("not served")) {
            return "Script attempted to access a non local key in a cluster node";
        }
        return refusal.endsWith("read commands")
                ? "Script attempted to execute a write command while the cluster is down and readonly"
                : "Script attempted to execute a command while the cluster is down";
    }
}
