package io.clusterjar.engine.proxy.predixy;

import java.util.Locale;

/**
 * predixy's metadata for a command.
 *
 * @param name the lower-case name
 * @param minArgs the minimum number of arguments, including the name
 * @param isPrivate true if the command needs a dedicated connection
 */
record PredixyCommand(
        String name, int minArgs, int maxArgs, Access access, KeyLayout keys, boolean isPrivate, Kind kind) {
    /** A placeholder that every server rejects. */
    static final PredixyCommand NONE =
            new PredixyCommand("", 0, Integer.MAX_VALUE, Access.READ, KeyLayout.NONE, false, Kind.PASS);

    /** Access levels. Each includes the previous ones. */
    enum Access {
        READ,
        WRITE,
        ADMIN
    }

    /** Key positions. */
    enum KeyLayout {
        NONE,
        FIRST,
        SECOND,
        THIRD,
        /** Every argument is a key and is routed separately. */
        ALL,
        /** Alternating keys and values. */
        PAIRS,
        /** Channels, which are subscribed to one at a time. */
        CHANNELS
    }

    /** How the proxy handles a command. */
    enum Kind {
        /** Forwarded unchanged. */
        PASS,
        PING,
        AUTH,
        SELECT,
        QUIT,
        COMMAND,
        INFO,
        CONFIG,
        WATCH,
        UNWATCH,
        MULTI,
        EXEC,
        SCRIPT,
        SCAN,
        /** Sent to any server. */
        ANYWHERE,
        /** A blocking command. */
        BLOCK,
        SUBSCRIBE,
        UNSUBSCRIBE,
        /** The replies are merged into one array. */
        MGET,
        /** The replies are summed. */
        SUM,
        /** All parts must reply {@code OK}. */
        MSET,
        /** All parts must reply 1. */
        MSETNX
    }

    /** Returns the argument index of the routing key, or 0 if there is none. */
    int keyIndex() {
        return switch (keys) {
            case NONE -> 0;
            case SECOND -> 2;
            case THIRD -> 3;
            default -> 1;
        };
    }

    boolean writes() {
        return access == Access.WRITE;
    }

    /** Parses an entry of the {@code CustomCommand} block. */
    static PredixyCommand custom(ConfNode node) {
        int minArgs = 2;
        int maxArgs = 2;
        Access access = Access.WRITE;
        KeyLayout keys = KeyLayout.FIRST;
        for (ConfNode line : node.children()) {
            if (line.is("MinArgs")) {
                minArgs = line.number(2, 9999);
            } else if (line.is("MaxArgs")) {
                maxArgs = line.number(2, 9999);
            } else if (line.is("Mode")) {
                for (String mode : line.value().split("[|,]")) {
                    switch (mode.strip().toLowerCase(Locale.ROOT)) {
                        case "read" -> access = Access.READ;
                        case "write" -> access = Access.WRITE;
                        case "admin" -> access = Access.ADMIN;
                        case "keyat2" -> keys = KeyLayout.SECOND;
                        case "keyat3" -> keys = KeyLayout.THIRD;
                        default ->
                            throw line.error("has the unknown mode " + mode
                                    + "; valid modes are read, write, admin, keyAt2, keyAt3");
                    }
                }
            } else {
                throw line.error("is unknown");
            }
        }
        if (maxArgs < minArgs) {
            throw node.error("has MaxArgs=" + maxArgs + " below MinArgs=" + minArgs);
        }
        return new PredixyCommand(
                node.key().toLowerCase(Locale.ROOT), minArgs, maxArgs, access, keys, false, Kind.PASS);
    }
}
