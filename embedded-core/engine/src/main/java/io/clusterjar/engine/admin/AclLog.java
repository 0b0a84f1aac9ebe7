package io.clusterjar.engine.admin;

import io.clusterjar.engine.acl.Denial;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.connection.ClientInfoFormatter;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.core.Stats;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The {@code ACL LOG}. Identical denials within a minute share one entry. */
final class AclLog {
    private static final int DEFAULT_COUNT = 10;
    /** Number of recent entries that are searched for a duplicate. */
    private static final int SEARCH_DEPTH = 10;

    private static final long GROUPING_MS = 60_000;

    private static final class Entry {
        final long id;
        final Denial.Context context;
        final Denial denial;
        final long createdMs;
        long updatedMs;
        long count = 1;
        String client;

        Entry(long id, Denial.Context context, Denial denial, long nowMs, String client) {
            this.id = id;
            this.context = context;
            this.denial = denial;
            this.client = client;
            createdMs = nowMs;
            updatedMs = nowMs;
        }
    }

    private final NodeEnvironment env;
    /** Oldest first. */
    private final List<Entry> entries = new ArrayList<>();

    private long nextId;
    private long deniedDatabases;

    AclLog(NodeEnvironment env) {
        this.env = env;
    }

    void add(Connection client, Denial.Context context, Denial denial) {
        count(denial.reason());
        long nowMs = env.nowMs();
        String line = ClientInfoFormatter.format(client, env.steadyMs());
        for (int i = entries.size() - 1; i >= Math.max(0, entries.size() - SEARCH_DEPTH); i--) {
            Entry entry = entries.get(i);
            if (entry.context == context
                    && entry.denial.equals(denial)
                    && Math.abs(nowMs - entry.updatedMs) <= GROUPING_MS) {
                entry.count++;
                entry.updatedMs = nowMs;
                entry.client = line;
                entries.remove(i);
                entries.add(entry);
                return;
            }
        }
        entries.add(new Entry(nextId++, context, denial, nowMs, line));
        long limit = env.config().number(ConfigKey.ACLLOG_MAX_LEN);
        if (entries.size() > limit) {
            entries.subList(0, (int) (entries.size() - limit)).clear();
        }
    }

    void clear() {
        entries.clear();
    }

    private void count(Denial.Reason reason) {
        Stats stats = env.stats();
        switch (reason) {
            case AUTH -> stats.deniedAuth++;
            case COMMAND -> stats.deniedCommands++;
            case DATABASE -> deniedDatabases++;
            case KEY -> stats.deniedKeys++;
            case CHANNEL -> stats.deniedChannels++;
        }
    }

    /** Implements {@code ACL LOG [count | RESET]}. */
    CallOutcome run(EngineCall call) {
        long limit = DEFAULT_COUNT;
        if (call.args().count() > 2) {
            if (call.args().is(2, "reset")) {
                clear();
                return call.reply().ok();
            }
            limit = Math.max(0, NumericArgs.parseLong(call.args(), 2));
        }
        int shown = (int) Math.min(limit, entries.size());
        call.reply().array(shown);
        for (int i = 1; i <= shown; i++) {
            write(call.reply(), entries.get(entries.size() - i), call.nowMs());
        }
        return call.reply().done();
    }

    private static void write(Reply reply, Entry entry, long nowMs) {
        reply.map(10);
        reply.field("count", entry.count);
        reply.field("reason", entry.denial.reason().label());
        reply.field("context", entry.context.name().toLowerCase(Locale.ROOT));
        reply.field("object", entry.denial.object());
        reply.field("username", entry.denial.user());
        reply.bulk("age-seconds");
        reply.dbl((nowMs - entry.updatedMs) / 1000.0);
        reply.field("client-info", entry.client);
        reply.field("entry-id", entry.id);
        reply.field("timestamp-created", entry.createdMs);
        reply.field("timestamp-last-updated", entry.updatedMs);
    }

    long deniedDatabases() {
        return deniedDatabases;
    }

    /** Clears the entries and the counter when the deployment is reset. */
    void reset() {
        clear();
        deniedDatabases = 0;
    }
}
