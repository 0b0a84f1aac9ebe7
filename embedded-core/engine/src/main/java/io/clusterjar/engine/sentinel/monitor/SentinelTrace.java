package io.clusterjar.engine.sentinel.monitor;

import io.clusterjar.engine.util.NodeLog;
import java.util.List;

/** A listener for a sentinel's events and decisions. */
public interface SentinelTrace {
    SentinelTrace NONE = new SentinelTrace() {};

    /** Returns the log for lines that are not Sentinel events. */
    default NodeLog nodeLog() {
        return new NodeLog() {};
    }

    /** Called for an event that is published on the channel {@code type}. */
    default void onSentinelEvent(String type, String message) {}

    /** Called for a warning event, which also runs the notification script. */
    default void onSentinelWarning(String type, String message) {
        onSentinelEvent(type, message);
    }

    /** Called when the configuration could not be saved. A crash would now lose state. */
    default void onSaveFailed(String logLine) {}

    /** Called with the path and arguments of a script, even if the environment does not execute scripts. */
    default void onScript(List<String> args) {}

    /** Called after a vote for {@code leader} has been saved. */
    default void onLeaderVote(String master, String leader, long epoch) {}

    /** Called when this sentinel becomes the failover leader; {@code forced} is true if it was not elected. */
    default void onLeader(String master, long epoch, boolean forced) {}

    /** Called when the selected replica reports the master role. */
    default void onPromoted(String master, String address, long epoch) {}

    /** Called when this sentinel switches to a new master address. */
    default void onMasterSwitched(String master, String address, long epoch) {}
}
