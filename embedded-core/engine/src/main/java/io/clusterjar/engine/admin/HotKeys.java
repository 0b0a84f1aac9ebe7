package io.clusterjar.engine.admin;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.command.Help;
import io.clusterjar.engine.command.KeyFinder;
import io.clusterjar.engine.core.CallListener;
import io.clusterjar.engine.core.CallListeners;
import io.clusterjar.engine.core.Command;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.core.NodeRole;
import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.engine.protocol.Args;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** The handlers of the {@code HOTKEYS} subcommands, and the listener that feeds the running measurement. */
final class HotKeys implements CommandGroup, CallListener {
    private final NodeEnvironment env;
    private final NodeRole role;
    private final CallListeners callListeners;
    private final RandomSource random;
    private final KeyFinder keys = new KeyFinder();
    private @Nullable HotKeysMeasurement measurement;

    HotKeys(NodeEnvironment env, NodeRole role, CallListeners callListeners) {
        this.callListeners = callListeners;
        this.env = env;
        this.role = role;
        random = env.random().fork("hotkeys");
    }

    @Override
    public CommandDefinition[] definitions() {
        return HotKeysCommand.values();
    }

    @Override
    public CallOutcome run(CommandDefinition definition, Call call) {
        HotKeysMeasurement running = running();
        return switch ((HotKeysCommand) definition) {
            case HOTKEYS, HOTKEYS_HELP -> Help.reply(call, "HOTKEYS");
            case HOTKEYS_GET -> measurement == null ? call.reply().nullBulk() : measurement.write(call.reply());
            case HOTKEYS_START -> start(call);
            case HOTKEYS_STOP -> {
                if (running == null) {
                    yield call.reply().nullBulk();
                }
                running.stop();
                yield call.reply().ok();
            }
            case HOTKEYS_RESET -> {
                if (running != null) {
                    throw new CommandError("ERR hotkey tracking session in progress, stop tracking first");
                }
                reset();
                yield call.reply().ok();
            }
        };
    }

    private CallOutcome start(Call call) {
        if (running() != null) {
            throw new CommandError("ERR hotkey tracking session already in progress");
        }
        BitSet served = new BitSet();
        for (int slot = 0; slot < HotKeysOptions.SLOTS; slot++) {
            served.set(slot, role.servesSlot(slot));
        }
        HotKeysOptions options = new HotKeysOptions(call.args(), call.clusterEnabled() ? served : null);
        measurement = new HotKeysMeasurement(env, options, served, random);
        callListeners.activate(this);
        return call.reply().ok();
    }

    private @Nullable HotKeysMeasurement running() {
        return measurement != null && measurement.isActive() ? measurement : null;
    }

    @Override
    public void onCompleted(Connection client, Command command, Args args, long spentNs) {
        boolean topLevel = client.lastCommand() == command;
        if (topLevel || client.session().inTransaction()) { // a script counts as a whole
            record(command, args, spentNs, topLevel ? client.replyBytes() : 0);
        }
    }

    @Override
    public void onUnblocked(Connection client, Command command, Args args, long spentNs) {
        record(command, args, spentNs, 0);
    }

    private void record(Command command, Args args, long spentNs, long replyBytes) {
        HotKeysMeasurement running = running();
        if (running != null && keys.find(command.spec(), args) > 0) {
            running.record(args, keys, spentNs, args.encodedBytes() + replyBytes);
        }
    }

    void writeInfo(InfoText out) {
        if (measurement != null) {
            out.add("hotkeys-tracking-active", measurement.isActive() ? 1 : 0);
        }
    }

    void reset() {
        measurement = null;
    }
}
