package io.clusterjar.search.index;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.store.HashValue;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.ValueType;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.json.JsonDocument;
import io.clusterjar.search.expression.Datum;
import io.clusterjar.search.expression.Expression;
import io.clusterjar.search.expression.ExpressionException;
import io.clusterjar.search.schema.Field;
import io.clusterjar.search.schema.FieldType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one index equal to the keys of a database. A key or hash field that has expired is left out before the node
 * deletes it, because a replica waits for its master to do so. Used only on the node's thread.
 */
final class Indexer {
    private static final int MAX_ID = Integer.MAX_VALUE - 1;
    private static final String KEY_PROPERTY = "__key";

    private final Index index;
    private final NavigableSet<Document> expiring = new TreeSet<>(
            Comparator.<Document>comparingLong(document -> document.deadlineMs).thenComparingInt(Document::id));

    /** The keys that are indexed without something that has expired. It returns if the clock is set back. */
    private final NavigableSet<String> withExpiredData = new TreeSet<>();

    private long latestMs;

    /** The key at which a scan ran out of memory. The next command that uses the index resumes there. */
    private @Nullable String scanResumesAt;

    /** The keys that are left out for lack of memory. The next command that uses the index retries them. */
    private final NavigableSet<String> postponed = new TreeSet<>();

    Indexer(Index index) {
        this.index = index;
    }

    Index index() {
        return index;
    }

    /** Returns false if keys are left out for lack of memory. */
    boolean isComplete() {
        return scanResumesAt == null && postponed.isEmpty();
    }

    /** Indexes all keys again. They are sorted, so that nodes with the same keys order equal scores alike. */
    void scan(Database db, long nowMs) {
        scanFrom("", db, nowMs);
    }

    private void scanFrom(String first, Database db, long nowMs) {
        scanResumesAt = first;
        List<String> keys;
        try {
            keys = coveredKeys(db, first);
        } catch (OutOfMemoryError e) {
            return; // The index stays incomplete, which queries report.
        }
        for (String key : keys) {
            scanResumesAt = key;
            if (!update(db, key, nowMs)) {
                return;
            }
        }
        scanResumesAt = null;
    }

    private List<String> coveredKeys(Database db, String first) {
        List<String> keys = new ArrayList<>();
        db.forEachWhile(entry -> {
            String key = Bytes.text(entry.key());
            if (index.schema().covers(key) && key.compareTo(first) >= 0) {
                index.memory.reserve(IndexMemory.ENTRY_BYTES + key.length());
                keys.add(key);
            }
            return true;
        });
        keys.sort(null);
        return keys;
    }

    /** Retries the keys that are left out, and applies the expiry times that have passed since the last call. */
    void advanceTo(Database db, long nowMs) {
        boolean hasMemory = true;
        while (hasMemory && !postponed.isEmpty()) {
            hasMemory = update(db, postponed.first(), nowMs);
        }
        if (hasMemory && scanResumesAt != null) {
            scanFrom(scanResumesAt, db, nowMs);
        }
        if (nowMs < latestMs) {
            latestMs = nowMs;
            for (String key : List.copyOf(withExpiredData)) {
                update(db, key, nowMs);
            }
        }
        while (!expiring.isEmpty() && expiring.first().deadlineMs < nowMs) {
            update(db, expiring.first().key(), nowMs);
        }
    }

    /** Follows a rename. The document keeps its ID, unless the filter may now reject it. */
    void rename(Database db, String from, String to, long nowMs) {
        Document document = index.document(from);
        Expression filter = index.schema().filter();
        boolean dependsOnKey = filter != null && filter.properties().contains(KEY_PROPERTY);
        if (document == null || dependsOnKey || !index.schema().covers(to) || withExpiredData.contains(from)) {
            update(db, from, nowMs);
            update(db, to, nowMs);
        } else if (!from.equals(to)) {
            remove(to);
            index.rename(document, to);
        }
    }

    /** Replaces the document of a key with the key's current value. Returns false if it is postponed. */
    boolean update(Database db, String key, long nowMs) {
        if (!index.schema().covers(key)) {
            return true;
        }
        if (index.maxId == MAX_ID) {
            renumber(db, nowMs);
        }
        try {
            remove(key);
            add(db, key, nowMs);
            return true;
        } catch (OutOfMemoryError e) {
            remove(key);
            postponed.add(key);
            index.errors().add(key, "Not enough memory to index the document");
            return false;
        }
    }

    private void add(Database db, String key, long nowMs) {
        KeyEntry entry = db.find(Bytes.latin1(key));
        Source source = entry == null ? null : sourceOf(entry, nowMs);
        if (entry == null || source == null) {
            return;
        }
        latestMs = Math.max(latestMs, nowMs);
        long deadlineMs = entry.expireAtMs() == KeyEntry.NEVER ? Long.MAX_VALUE : entry.expireAtMs();
        if (deadlineMs < nowMs) {
            withExpiredData.add(key);
            return;
        }
        DocumentContent content = read(key, source);
        if (source instanceof HashSource hash) {
            deadlineMs = Math.min(deadlineMs, hash.deadlineMs());
            if (hash.sawExpiredField()) {
                withExpiredData.add(key);
            }
        }
        if (content != null) {
            Document document = index.add(key, content, deadlineMs);
            index.touch(nowMs);
            if (deadlineMs != Long.MAX_VALUE) {
                expiring.add(document);
            }
        }
    }

    private void remove(String key) {
        withExpiredData.remove(key);
        postponed.remove(key);
        Document document = index.document(key);
        if (document != null) {
            expiring.remove(document);
            index.remove(document);
        }
    }

    /** Starts the IDs from 1 again, in the same order. */
    private void renumber(Database db, long nowMs) {
        List<String> keys = new ArrayList<>();
        index.documents().forEach(document -> keys.add(document.key()));
        keys.forEach(this::remove);
        index.maxId = 0;
        keys.forEach(key -> update(db, key, nowMs));
    }

    private @Nullable Source sourceOf(KeyEntry entry, long nowMs) {
        if (index.schema().onJson()) {
            return entry.type() == ValueType.MODULE && entry.value() instanceof JsonDocument json
                    ? new JsonSource(json.root())
                    : null;
        }
        return entry.type() == ValueType.HASH ? new HashSource((HashValue) entry.value(), nowMs) : null;
    }

    /** Returns null if the filter rejects the key, or if a value cannot be indexed, which counts as a failure. */
    private @Nullable DocumentContent read(String key, Source source) {
        Field current = null;
        try {
            if (!passesFilter(key, source)) {
                return null;
            }
            DocumentContent content = new DocumentContent(index, source);
            for (Field field : index.schema().fields()) {
                current = field;
                content.read(field);
            }
            return content;
        } catch (CommandError e) {
            index.errors().add(key, e.text());
            if (current != null) {
                index.errors(current).add(key, e.text());
            }
            return null;
        }
    }

    private boolean passesFilter(String key, Source source) {
        Expression filter = index.schema().filter();
        try {
            return filter == null
                    || filter.evaluate(name -> property(key, source, name)).isTrue();
        } catch (ExpressionException e) {
            return true; // As in Redis, a filter that cannot be evaluated rejects nothing.
        }
    }

    private @Nullable Datum property(String key, Source source, String name) {
        if (name.equals(KEY_PROPERTY)) {
            return Datum.of(key);
        }
        Field field = index.schema().field(name);
        Datum value = source.first(field == null ? name : field.identifier());
        boolean isNumber = value != null
                && field != null
                && field.type() == FieldType.NUMERIC
                && value.number().isPresent();
        return value != null && isNumber ? Datum.of(value.number().getAsDouble()) : value;
    }
}
