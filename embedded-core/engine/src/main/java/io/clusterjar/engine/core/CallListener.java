package io.clusterjar.engine.core;

import io.clusterjar.engine.acl.Denial;
import io.clusterjar.engine.protocol.Args;

/** A listener for command executions, ACL denials and latency events. */
public interface CallListener {
    /** Called when a command has finished. The arguments are valid only during this call. */
    void onCompleted(Connection client, Command command, Args args, long spentNs);

    /** Called when a command blocks. It is later retried or ends without a retry. */
    default void onBlocked(Connection client, Command command, Args args) {}

    /** Called when a blocked command gets its reply without a retry, after a timeout or an unblock. */
    default void onUnblocked(Connection client, Command command, Args args, long spentNs) {
        onCompleted(client, command, args, spentNs);
    }

    /** Called when ACL rules reject a command. */
    default void onDenied(Connection client, Denial.Context context, Denial denial) {}

    /** Called after internal work, with Redis' name for the latency event. */
    default void onLatencyEvent(String event, long spentNs) {}
}
