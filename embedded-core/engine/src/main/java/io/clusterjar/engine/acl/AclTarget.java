package io.clusterjar.engine.acl;

import io.clusterjar.engine.command.CommandSpec;
import java.util.List;

/** A command, as seen by ACL rules. */
public interface AclTarget {
    /** Maximum number of commands and subcommands. */
    int LIMIT = 1024;

    /** Returns the command's index in permission bitmaps, which is less than {@link #LIMIT}. */
    int number();

    CommandSpec spec();

    /** Returns the subcommands. */
    List<? extends AclTarget> children();
}
