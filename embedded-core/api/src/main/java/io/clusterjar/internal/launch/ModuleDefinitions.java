package io.clusterjar.internal.launch;

import io.clusterjar.engine.fixture.RestoreCommands;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.ModuleValue;
import io.clusterjar.engine.util.Bytes;
import java.util.ArrayList;
import java.util.List;

/** What the modules of a node hold outside the keys, such as Search indexes. Used only at a safepoint. */
public final class ModuleDefinitions {
    private final List<Args> commands = new ArrayList<>();

    /** Copies the definitions of a node. */
    public ModuleDefinitions(ManagedNode node) {
        RestoreCommands converter = new RestoreCommands(node.profile().rdbDialect(), (args, _) -> commands.add(args));
        valuesOf(node).forEach(converter::moduleAuxiliary);
    }

    /** Returns true if the node has an index or another definition with this name, which is a byte string. */
    public static boolean has(ManagedNode node, String name) {
        return valuesOf(node).stream().anyMatch(value -> value.defines(name));
    }

    private static List<ModuleValue> valuesOf(ManagedNode node) {
        return node.isDown() || !node.definition().config().hasModules()
                ? List.of()
                : node.redisNode().data().dataset().databases().auxiliary();
    }

    public boolean isEmpty() {
        return commands.isEmpty();
    }

    /** Creates the definitions on a master, which propagates them to its replicas and its AOF. */
    public void restore(Launcher launcher, ManagedNode master) {
        for (Args command : commands) {
            byte[] reply = master.redisNode().data().execute(0, command);
            if (reply[0] == '-') {
                throw new IllegalStateException(master.name() + " could not restore " + command.text(1) + ": "
                        + Bytes.readable(reply).substring(1).strip());
            }
        }
        if (!isEmpty()) {
            launcher.lifecycle().executeInternal(master, Bytes.latin1("PING")); // propagates
        }
    }
}
