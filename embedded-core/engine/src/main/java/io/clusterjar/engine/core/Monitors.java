package io.clusterjar.engine.core;

import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.command.Redaction;
import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.QuotedText;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.Set;

/** The clients in {@code MONITOR} mode. */
final class Monitors {
    private final Set<Connection> clients = new LinkedHashSet<>();

    void set(Connection client, boolean on) {
        if (on) {
            clients.add(client);
        } else {
            clients.remove(client);
        }
    }

    boolean isEmpty() {
        return clients.isEmpty();
    }

    /**
     * Sends a command that has run or blocked to all monitors. Administrative commands are omitted for security, as in
     * Redis.
     */
    void feed(Caller caller, Command command, Args args, long nowUs) {
        if ((command.flags & CommandFlag.ADMIN) != 0) {
            return;
        }
        StringBuilder line = new StringBuilder(64);
        long fraction = nowUs % 1_000_000;
        line.append(nowUs / 1_000_000).append('.').append(String.valueOf(1_000_000 + fraction), 1, 7);
        line.append(" [")
                .append(caller.session().database())
                .append(' ')
                .append(caller.isNested() ? "lua" : origin(caller.client()))
                .append(']');
        BitSet secrets = command.secretArgs(args);
        for (int i = 0; i < args.count(); i++) {
            line.append(' ');
            if (secrets.get(i)) {
                line.append('"').append(Redaction.REDACTED).append('"');
            } else {
                QuotedText.append(line, args.buffer(), args.offset(i), args.length(i));
            }
        }
        String text = line.toString();
        for (Connection client : clients) {
            if (!client.isMuted()) { // monitor output is a reply, not a push, so CLIENT REPLY applies
                client.pushOut().status(text);
            }
        }
    }

    private static String origin(Connection client) {
        Stream stream = client.stream();
        return stream != null && stream.remote().isUnixSocket()
                ? "unix:" + stream.remote().host()
                : client.remoteAddress();
    }
}
