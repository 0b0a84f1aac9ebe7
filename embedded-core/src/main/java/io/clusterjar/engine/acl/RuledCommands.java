package io.clusterjar.engine.acl;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The commands that ACL rules can name. */
public interface RuledCommands {
    /** Finds a command or {@code container|sub}, ignoring case. Returns null if it is unknown. */
    @Nullable
    RuledCommand find(String name);

    /** Returns all top-level commands. */
    List<? extends RuledCommand> commands();
}
