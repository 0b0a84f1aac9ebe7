package io.clusterjar.engine.command;

import io.clusterjar.engine.protocol.Args;

/** Custom key extraction for a command that no standard {@link KeySpec} describes, like Redis' {@code getkeys_proc}. */
@FunctionalInterface
public interface KeyRule {
    /**
     * Adds the key positions to {@code finder}.
     *
     * @param reported the specification that {@code COMMAND INFO} reports
     * @param effectiveOnly true to omit keys that a later option overrides
     */
    void find(KeyFinder finder, Args args, KeySpec reported, boolean effectiveOnly);
}
