package io.clusterjar.engine.admin;

import io.clusterjar.engine.command.Redaction;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.core.Command;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.Bytes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;

/** The commands that reached {@code slowlog-log-slower-than}, newest first. */
final class SlowLog {
    private static final int MAX_ARGS = 32;
    private static final int MAX_ARG_BYTES = 128;

    record Entry(long id, long timeSeconds, long micros, List<byte[]> args, String client, String name) {}

    private final NodeEnvironment env;
    private final Deque<Entry> entries = new ArrayDeque<>();
    private long nextId;

    SlowLog(NodeEnvironment env) {
        this.env = env;
        env.config().onChange(ConfigKey.SLOWLOG_MAX_LEN, this::trim);
    }

    void add(Connection client, Command command, Args args, long spentNs) {
        entries.addFirst(new Entry(
                nextId++,
                env.nowMs() / 1000,
                spentNs / 1000,
                truncatedArgs(command, args),
                client.remoteAddress(),
                client.session().name()));
        trim();
    }

    private static List<byte[]> truncatedArgs(Command command, Args args) {
        List<byte[]> result = new ArrayList<>();
        BitSet secrets = command.secretArgs(args);
        int shown = args.count() > MAX_ARGS ? MAX_ARGS - 1 : args.count();
        for (int i = 0; i < shown; i++) {
            int more = args.length(i) - MAX_ARG_BYTES;
            if (secrets.get(i)) {
                result.add(Bytes.latin1(Redaction.REDACTED));
            } else if (more <= 0) {
                result.add(args.copy(i));
            } else {
                String text = Bytes.text(args.buffer(), args.offset(i), MAX_ARG_BYTES);
                result.add(Bytes.latin1(text + "... (" + more + " more bytes)"));
            }
        }
        if (shown < args.count()) {
            result.add(Bytes.latin1("... (" + (args.count() - shown) + " more arguments)"));
        }
        return result;
    }

    private void trim() {
        long limit = env.config().number(ConfigKey.SLOWLOG_MAX_LEN);
        while (entries.size() > limit) {
            entries.removeLast();
        }
    }

    List<Entry> newest(long count) {
        List<Entry> list = new ArrayList<>();
        for (Entry entry : entries) {
            if (list.size() >= count) {
                break;
            }
            list.add(entry);
        }
        return list;
    }

    int size() {
        return entries.size();
    }

    void clear() {
        entries.clear();
    }

    /** Clears the log and restarts the entry IDs. */
    void reset() {
        clear();
        nextId = 0;
    }
}
