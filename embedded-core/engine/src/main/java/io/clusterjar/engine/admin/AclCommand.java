package io.clusterjar.engine.admin;

import static io.clusterjar.engine.command.CommandFlag.ADMIN;
import static io.clusterjar.engine.command.CommandFlag.LOADING;
import static io.clusterjar.engine.command.CommandFlag.NOSCRIPT;
import static io.clusterjar.engine.command.CommandFlag.SENTINEL;
import static io.clusterjar.engine.command.CommandFlag.STALE;

import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.command.KeySpec;
import io.clusterjar.engine.command.Redaction;

/** The definitions of the {@code ACL} subcommands. */
enum AclCommand implements CommandDefinition {
    ACL("acl", -2, SENTINEL, 0),
    ACL_CAT("acl|cat", -2, NOSCRIPT | LOADING | STALE | SENTINEL, 0),
    ACL_DELUSER("acl|deluser", -3, ADMIN | NOSCRIPT | LOADING | STALE | SENTINEL, 0),
    ACL_DRYRUN("acl|dryrun", -4, ADMIN | NOSCRIPT | LOADING | STALE | SENTINEL, 0),
    ACL_GENPASS("acl|genpass", -2, NOSCRIPT | LOADING | STALE | SENTINEL, 0),
    ACL_GETUSER("acl|getuser", 3, ADMIN | NOSCRIPT | LOADING | STALE | SENTINEL, 0),
    ACL_HELP("acl|help", 2, LOADING | STALE | SENTINEL, 0),
    ACL_LIST("acl|list", 2, ADMIN | NOSCRIPT | LOADING | STALE | SENTINEL, 0),
    ACL_LOAD("acl|load", 2, ADMIN | NOSCRIPT | LOADING | STALE | SENTINEL, 0),
    ACL_LOG("acl|log", -2, ADMIN | NOSCRIPT | LOADING | STALE | SENTINEL, 0),
    ACL_SAVE("acl|save", 2, ADMIN | NOSCRIPT | LOADING | STALE | SENTINEL, 0),
    ACL_SETUSER("acl|setuser", -3, ADMIN | NOSCRIPT | LOADING | STALE | SENTINEL, 0),
    ACL_USERS("acl|users", 2, ADMIN | NOSCRIPT | LOADING | STALE | SENTINEL, 0),
    ACL_WHOAMI("acl|whoami", 2, NOSCRIPT | LOADING | STALE | SENTINEL, 0);

    private final CommandSpec spec;

    AclCommand(String name, int arity, int flags, int categories, KeySpec... keys) {
        spec = CommandSpec.of(name, arity, flags, categories, keys);
    }

    @Override
    public CommandSpec spec() {
        return spec;
    }

    @Override
    public Redaction redaction() {
        return this == ACL_SETUSER ? Redaction.from(2) : Redaction.NONE;
    }
}
