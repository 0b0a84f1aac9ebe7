package io.clusterjar.sentinel.brain;

import io.clusterjar.base.NodeLog;
import java.util.List;

/** Hears what a sentinel decides. */
public interface SentinelTrace {
    /** Hears nothing. */
    SentinelTrace NONE = new SentinelTrace() {};

    /** Returns the log for lines that are not Sentinel events. */
    default NodeLog nodeLog() {
        return new NodeLog() {};
    }

    /** Clients are told {@code type}: {@code message}. */
    default void onSentinelEvent(String type, String message) {}

    /** The same, where operators want to know of it: then scripts are told as well. */
    default void onSentinelWarning(String type, String message) {
        onSentinelEvent(type, message);
    }

    /** It could not write down what it knows: if it dies now, it forgets that. */
    default void onNotSaved(String logLine) {}

    /** It runs a script, or would: its path and arguments. */
    default void onScript(List<String> words) {}

    /** It voted for {@code leader} to fail {@code master} over, and wrote it down. */
    default void onLeaderVote(String master, String leader, long epoch) {}

    /** It leads the failover of {@code master}; {@code forced} when an operator wants it, and nobody was asked. */
    default void onLeader(String master, long epoch, boolean forced) {}

    /** The replica at {@code address} that it chose is a master now. */
    default void onPromoted(String master, String address, long epoch) {}

    /** It takes {@code address} for the master from now on, with the configuration of {@code epoch}. */
    default void onMasterSwitched(String master, String address, long epoch) {}
}
