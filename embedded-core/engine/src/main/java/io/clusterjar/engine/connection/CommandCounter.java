package io.clusterjar.engine.connection;

import io.clusterjar.engine.core.CallListener;
import io.clusterjar.engine.core.Command;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.protocol.Args;

/** Counts the commands of each client, for the {@code tot-cmds} field of {@code CLIENT LIST}. */
public final class CommandCounter implements CallListener {
    private static final class Count {
        long commands;
    }

    @Override
    public void onCompleted(Connection client, Command command, Args args, long spentNs) {
        client.attach(Count.class, Count::new).commands++;
    }

    static long of(Connection client) {
        Count count = client.attached(Count.class);
        return count == null ? 0 : count.commands;
    }
}
