package io.clusterjar.engine.connection;

import static io.clusterjar.engine.command.CommandFlag.ADMIN;
import static io.clusterjar.engine.command.CommandFlag.LOADING;
import static io.clusterjar.engine.command.CommandFlag.NOSCRIPT;
import static io.clusterjar.engine.command.CommandFlag.SENTINEL;
import static io.clusterjar.engine.command.CommandFlag.STALE;
import static io.clusterjar.engine.command.CommandFlag.STREAMS;

import io.clusterjar.engine.command.AclCategory;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.command.KeySpec;

/** The definitions of the {@code CLIENT} subcommands. */
enum ClientCommand implements CommandDefinition {
    CLIENT("client", -2, SENTINEL, 0),
    CLIENT_CACHING("client|caching", 3, NOSCRIPT | LOADING | STALE | SENTINEL, AclCategory.CONNECTION),
    CLIENT_GETNAME("client|getname", 2, NOSCRIPT | LOADING | STALE | SENTINEL, AclCategory.CONNECTION),
    CLIENT_GETREDIR("client|getredir", 2, NOSCRIPT | LOADING | STALE | SENTINEL, AclCategory.CONNECTION),
    CLIENT_HELP("client|help", 2, LOADING | STALE | SENTINEL, AclCategory.CONNECTION),
    CLIENT_ID("client|id", 2, NOSCRIPT | LOADING | STALE | SENTINEL, AclCategory.CONNECTION),
    CLIENT_INFO("client|info", 2, NOSCRIPT | LOADING | STALE | SENTINEL, AclCategory.CONNECTION),
    CLIENT_KILL("client|kill", -3, ADMIN | NOSCRIPT | LOADING | STALE | SENTINEL, AclCategory.CONNECTION),
    CLIENT_LIST("client|list", -2, ADMIN | NOSCRIPT | LOADING | STALE | SENTINEL, AclCategory.CONNECTION),
    CLIENT_NO_EVICT("client|no-evict", 3, ADMIN | NOSCRIPT | LOADING | STALE | SENTINEL, AclCategory.CONNECTION),
    CLIENT_NO_TOUCH("client|no-touch", 3, NOSCRIPT | LOADING | STALE, AclCategory.CONNECTION),
    CLIENT_PAUSE("client|pause", -3, ADMIN | NOSCRIPT | LOADING | STALE | SENTINEL, AclCategory.CONNECTION),
    CLIENT_REPLY("client|reply", 3, STREAMS | NOSCRIPT | LOADING | STALE | SENTINEL, AclCategory.CONNECTION),
    CLIENT_SETINFO("client|setinfo", 4, NOSCRIPT | LOADING | STALE | SENTINEL, AclCategory.CONNECTION),
    CLIENT_SETNAME("client|setname", 3, NOSCRIPT | LOADING | STALE | SENTINEL, AclCategory.CONNECTION),
    CLIENT_TRACKING("client|tracking", -3, STREAMS | NOSCRIPT | LOADING | STALE | SENTINEL, AclCategory.CONNECTION),
    CLIENT_TRACKINGINFO("client|trackinginfo", 2, NOSCRIPT | LOADING | STALE | SENTINEL, AclCategory.CONNECTION),
    CLIENT_UNBLOCK("client|unblock", -3, ADMIN | NOSCRIPT | LOADING | STALE | SENTINEL, AclCategory.CONNECTION),
    CLIENT_UNPAUSE("client|unpause", 2, ADMIN | NOSCRIPT | LOADING | STALE | SENTINEL, AclCategory.CONNECTION);

    private final CommandSpec spec;

    ClientCommand(String name, int arity, int flags, int categories, KeySpec... keys) {
        spec = CommandSpec.of(name, arity, flags, categories, keys);
    }

    @Override
    public CommandSpec spec() {
        return spec;
    }
}
