package io.clusterjar.proxy.predixy;

import java.util.Locale;

/**
 * What predixy knows of a command.
 *
 * @param name in small letters
 * @param least fewest words, the name included
 * @param most most words
 * @param access what a client must be allowed
 * @param keys where its keys are
 * @param isPrivate whether it needs a connection that no other client uses
 * @param deed what predixy itself does about it
 */
record ProxyCommand(String name, int least, int most, Access access, Keys keys, boolean isPrivate, Deed deed) {
    /** No command at all: a server refuses it. */
    static final ProxyCommand NONE =
            new ProxyCommand("", 0, Integer.MAX_VALUE, Access.READ, Keys.NONE, false, Deed.PASS);

    /** What a command does, as authorities speak of it; who may do the later ones may do the former. */
    enum Access {
        READ,
        WRITE,
        ADMIN
    }

    /** Where the keys of a request are. */
    enum Keys {
        NONE,
        /** The first word after the name. */
        FIRST,
        SECOND,
        THIRD,
        /** All words after the name, each for a server of its own. */
        ALL,
        /** Every other word, with the value behind it. */
        PAIRS,
        /** Channels, of which each is asked for on its own. */
        CHANNELS
    }

    /** What a command means to the proxy. */
    enum Deed {
        /** Nothing: it goes to a server, and the reply comes back. */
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
        /** A transaction ends. */
        EXEC,
        SCRIPT,
        SCAN,
        /** Any server will do. */
        ANYWHERE,
        /** It may wait for long. */
        BLOCK,
        SUBSCRIBE,
        UNSUBSCRIBE,
        /** The replies are put into one array. */
        MGET,
        /** The replies are added. */
        SUM,
        /** All must succeed. */
        MSET,
        /** All must have been set. */
        MSETNX
    }

    /** Which word is the key that decides about the server; 0 for none. */
    int keyWord() {
        return switch (keys) {
            case NONE -> 0;
            case SECOND -> 2;
            case THIRD -> 3;
            default -> 1;
        };
    }

    /** Whether it changes something, so that only a master can do it. */
    boolean writes() {
        return access == Access.WRITE;
    }

    /** A command that somebody has defined: {@code read}, {@code write|keyAt2} and so on. */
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
