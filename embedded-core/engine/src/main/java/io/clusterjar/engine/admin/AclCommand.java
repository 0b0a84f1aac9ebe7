package io.clusterjar.engine.admin;

import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.Redaction;

/** Handler IDs of the {@code ACL} subcommands. */
enum AclCommand implements CommandDefinition {
    ACL,
    ACL_CAT,
    ACL_DELUSER,
    ACL_DRYRUN,
    ACL_GENPASS,
    ACL_GETUSER,
    ACL_HELP,
    ACL_LIST,
    ACL_LOAD,
    ACL_LOG,
    ACL_SAVE,
    ACL_SETUSER,
    ACL_USERS,
    ACL_WHOAMI;

    @Override
    public Redaction redaction() {
        return this == ACL_SETUSER ? Redaction.from(2) : Redaction.NONE;
    }
}
