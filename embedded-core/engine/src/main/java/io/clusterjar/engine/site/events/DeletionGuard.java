package io.clusterjar.engine.site.events;

import io.clusterjar.engine.core.Caller;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.core.KeyGuard;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.ListValue;
import io.clusterjar.engine.util.Bytes;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Reports the queued events that a client's command or a TTL deletes, by comparing the lists before and after. The
 * commands of a master, the AOF, a slot move and the delivery are exempt, so each loss is reported once.
 */
final class DeletionGuard implements KeyGuard {
    private final Engine engine;
    private final EventKeys keys;

    DeletionGuard(Engine engine, EventKeys keys) {
        this.engine = engine;
        this.keys = keys;
    }

    @Override
    public boolean protects(Database db, KeyEntry entry) {
        return db.index() == 0 && Bytes.startsWith(entry.key(), 0, entry.key().length, EventKeys.PREFIX);
    }

    @Override
    public @Nullable Runnable beforeWrite(EngineCall call) {
        keys.deliveredCopies().beforeWrite(call);
        Set<String> lists = listsOf(call);
        if (lists.isEmpty() || isExempt(call)) {
            return null;
        }
        long before = count(lists);
        String name = call.command().name();
        return () -> report(before - count(lists), name.toUpperCase(Locale.ROOT).replace('|', ' '));
    }

    @Override
    public void beforeExpiry(Database db, KeyEntry entry) {
        if (protects(db, entry) && entry.value() instanceof ListValue list) {
            report(list.size(), "A TTL");
        }
    }

    private void report(long count, String cause) {
        engine.env().config().lostEvents().add(count, cause);
    }

    private boolean isExempt(EngineCall call) {
        boolean delivers = call.command().name().equals("lpop")
                && call.caller().isNested()
                && call.connection().session().isAdministrative();
        return delivers
                || call.mustObey()
                || call.caller().kind() == Caller.Kind.NODE
                || engine.execution().isForked();
    }

    /** Returns the lists that a command can shorten. {@link EventKeys#retainKeys} handles a flush. */
    private Set<String> listsOf(EngineCall call) {
        Args args = call.args();
        return switch (call.command().name()) {
            case "rpush" -> Set.of();
            case "swapdb" -> listOf(0); // a site refuses it
            case "cluster|flushslot" ->
                args.text(2).matches("\\d{1,5}") ? listOf(Integer.parseInt(args.text(2))) : Set.of();
            default -> namedLists(args);
        };
    }

    private Set<String> listOf(int slot) {
        return slot < Slots.COUNT ? Set.of(Bytes.text(keys.keyOf(slot))) : Set.of();
    }

    private static Set<String> namedLists(Args args) {
        Set<String> lists = Set.of();
        for (int i = 1; i < args.count(); i++) {
            if (args.length(i) <= EventKeys.MAX_KEY_BYTES
                    && Bytes.startsWith(args.buffer(), args.offset(i), args.length(i), EventKeys.PREFIX)) {
                lists = lists.isEmpty() ? new TreeSet<>() : lists;
                lists.add(args.text(i));
            }
        }
        return lists;
    }

    /** Omits expired lists, which {@link #beforeExpiry} reports. */
    private long count(Set<String> lists) {
        long events = 0;
        for (String key : lists) {
            KeyEntry entry = engine.dataset().database(0).find(Bytes.latin1(key));
            if (entry != null && !entry.isExpired(engine.env().nowMs()) && entry.value() instanceof ListValue list) {
                events += list.size();
            }
        }
        return events;
    }
}
