package io.clusterjar.proxy.predixy;

import java.util.Locale;

/**
 * predixy's metadata for a command.
 *
 * @param name the lower-case name
 * @param least the minimum number of arguments, including the name
 * @param isPrivate true if the command needs a dedicated connection
 */
record ProxyCommand(String name, int least, int most, Access access, Keys keys, boolean isPrivate, Deed deed) {
    /** A placeholder that every server rejects. */
    static final ProxyCommand NONE =
            new ProxyCommand("", 0, Integer.MAX_VALUE, Access.READ, Keys.NONE, false, Deed.PASS);

    /** Access levels. Each includes the previous ones. */
    enum Access {
        READ,
        WRITE,
        ADMIN
    }

    /** Key positions. */
    enum Keys {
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
    enum Deed {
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
    int keyWord() {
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
    static ProxyCommand custom(ConfNode node) {
        int least = 2;
        int most = 2;
        Access access = Access.WRITE;
        Keys keys = Keys.FIRST;
        for (ConfNode line : node.children()) {
            if (line.is("MinArgs")) {
                least = line.number(2, 9999);
            } else if (line.is("MaxArgs")) {
                most = line.number(2, 9999);
            } else if (line.is("Mode")) {
                for (String word : line.value().split("[|,]")) {
                    switch (word.strip().toLowerCase(Locale.ROOT)) {
                        case "read" -> access = Access.READ;
                        case "write" -> access = Access.WRITE;
                        case "admin" -> access = Access.ADMIN;
                        case "keyat2" -> keys = Keys.SECOND;
                        case "keyat3" -> keys = Keys.THIRD;
                        default ->
                            throw line.refusal("has the unknown mode " + word
                                    + "; valid modes are read, write, admin, keyAt2, keyAt3");
                    }
                }
            } else {
                throw line.refusal("is unknown");
            }
        }
        if (most < least) {
            throw node.refusal("has MaxArgs=" + most + " below MinArgs=" + least);
        }
        return new ProxyCommand(node.key().toLowerCase(Locale.ROOT), least, most, access, keys, false, Deed.PASS);
    }
}
