package io.clusterjar.engine;

import io.clusterjar.engine.acl.Denial;
import io.clusterjar.protocol.Args;

/** A listener for command executions, ACL denials and latency events. */
public interface CallListener {
    /** Called when a command has finished. The arguments are valid only during this call. */
    void called(Connection client, Command command, Args args, long spentNs);

    /** Called when a command blocks. It is later retried or ends without a retry. */
    default void waits(Connection client, Command command, Args args) {}

    /** Called when a blocked command gets its reply without a retry, after a timeout or an unblock. */
    default void gaveUp(Connection client, Command command, Args args, long spentNs) {
        called(client, command, args, spentNs);
    }

    /** Called when ACL rules reject a command. */
    default void denied(Connection client, Denial.Context context, Denial denial) {}

    /** Called after internal work, with Redis' name for the latency event. */
    default void took(String event, long spentNs) {}
}
