package io.clusterjar.engine.acl;

import io.clusterjar.command.CommandSpec;
import io.clusterjar.command.KeyFinder;
import io.clusterjar.protocol.Args;

/** The key positions of the command being checked, computed once for all selectors. */
final class KeyPositionCache {
    private final KeyFinder finder = new KeyFinder();
    private boolean searched;

    void clear() {
        searched = false;
    }

    KeyFinder get(CommandSpec command, Args args) {
        if (!searched) {
            finder.find(command, args);
            searched = true;
        }
        return finder;
    }
}
