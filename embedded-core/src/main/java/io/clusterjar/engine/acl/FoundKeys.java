package io.clusterjar.engine.acl;

import io.clusterjar.command.CommandSpec;
import io.clusterjar.command.KeyFinder;
import io.clusterjar.protocol.Args;

/** The key positions of the command being checked, computed once for all selectors. */
final class FoundKeys {
    private final KeyFinder finder = new KeyFinder();
    private boolean searched;

    void forget() {
        searched = false;
    }

    KeyFinder in(CommandSpec command, Args args) {
        if (!searched) {
            finder.find(command, args);
            searched = true;
        }
        return finder;
    }
}
