package io.clusterjar.search.index;

import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.search.schema.Field;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Keeps one index equal to the keys of a database. A write is indexed at once, unless there is a {@link Backlog}, which
 * the owner works off with {@link #work}. A key or hash field that has expired is left out before the node deletes it,
 * because a replica waits for its master to do so. Used only on the node's thread.
 *
 * <p>{@code FT.SYNUPDATE} and {@code FT.ALTER} index only the documents that have a new term or field. They index all
 * keys the first time after {@code SKIPINITIALSCAN}, or if a new field has {@code INDEXMISSING} or is read by the
 * index's {@code FILTER}.
 */
final class Indexer {
    /** With more refreshes waiting, one scan replaces them all. */
    static final int MAX_REFRESHES = 4096;

    /** The pause after an abandoned scan. It doubles, because each attempt fills the heap. */
    static final long FIRST_RETRY_MS = 1000;

    private static final long MAX_RETRY_MS = 600_000;

    private static final int MAX_ID = Integer.MAX_VALUE - 1;

    /** The cost of looking up a key, in the steps of {@link DocumentContent}. */
    private static final int STEPS_PER_KEY = 3;

    private final Index index;
    private final DocumentReader reader;
    private final NavigableSet<Document> expiring = new TreeSet<>(
            Comparator.<Document>comparingLong(document -> document.deadlineMs).thenComparingInt(Document::id));

    /** The keys that are indexed without something that has expired. It returns if the clock is set back. */
    private final NavigableSet<String> withExpiredData = new TreeSet<>();

    /** The keys that are left out for lack of memory. The next command that uses the index retries them. */
    private final NavigableSet<String> postponed = new TreeSet<>();

    private Backlog backlog = new Backlog();
    private boolean listingLacksMemory;
    private boolean isAbandoned;
    private long abandonedAtMs;
    private long retryMs;
    private long latestMs;
    private long spentSteps;
    private long doneCount;

    // How much of the definition covers all keys, once the backlog is done.
    private boolean hasScanned;
    private int appliedFieldCount;
    private int appliedSynonymCount;

    Indexer(Index index) {
        this.index = index;
        reader = new DocumentReader(index);
    }

    Index index() {
        return index;
    }

    // ---- State

    /** Returns true if {@link #work} has something to do. */
    boolean isBusy() {
        return !backlog.isEmpty() && !lacksMemory() && !index.isDropped();
    }

    /** Returns true if keys are left out for lack of memory. */
    boolean lacksMemory() {
        return isAbandoned || listingLacksMemory || !postponed.isEmpty();
    }

    /** Returns true if an optional scan did not fit in memory. The index is then empty until {@link #retryScan}. */
    boolean isAbandoned() {
        return isAbandoned;
    }

    Progress progress(Database db) {
        long remaining = isAbandoned ? 1 : backlog.remaining(db) + postponed.size();
        return new Progress(
                backlog.isEmpty() ? index.documents().size() : doneCount, remaining, isBusy(), lacksMemory());
    }

    // ---- The backlog

    /** Empties the index, and begins to index all keys. They are sorted, so that all nodes order equal scores alike. */
    void beginScan() {
        clear();
        backlog = Backlog.ofScan();
        hasScanned = true;
        markApplied();
    }

    /** Begins an abandoned scan again if its pause is over. The heap may have been full only for a moment. */
    void retryScan(long nowMs) {
        if (isAbandoned && Math.abs(nowMs - abandonedAtMs) >= retryMs) {
            isAbandoned = false;
            beginScan();
        }
    }

    /** Begins to apply the fields and synonyms that were added since the last scan or refresh. */
    void beginRefresh() {
        if (isAbandoned) {
            return;
        }
        List<Field> all = index.schema().fields();
        List<Field> fields = List.copyOf(all.subList(appliedFieldCount, all.size()));
        List<String> terms = index.synonyms().additionsSince(appliedSynonymCount);
        boolean changesFilter = fields.stream().anyMatch(field -> reader.filtersBy(field.name()));
        if (!hasScanned || changesFilter || backlog.refreshCount() >= MAX_REFRESHES) {
            beginScan();
            return;
        }
        if (!fields.isEmpty()) {
            backlog.add(Refresh.ofFields(index, fields));
        }
        if (!terms.isEmpty()) {
            backlog.add(Refresh.ofTerms(index, terms));
        }
        markApplied();
    }

    private void markApplied() {
        appliedFieldCount = index.schema().fields().size();
        appliedSynonymCount = index.synonyms().additionCount();
    }

    private void clear() {
        backlog = new Backlog();
        index.clear();
        expiring.clear();
        withExpiredData.clear();
        postponed.clear();
        listingLacksMemory = false;
        doneCount = 0;
    }

    /** Works on the backlog until it is done, memory runs out or the steps are spent. Returns the steps spent. */
    long work(Database db, long nowMs, long maxSteps) {
        long start = spentSteps;
        while (isBusy() && spentSteps - start < maxSteps) {
            index.touch(nowMs);
            try {
                runTask(db, nowMs);
            } catch (OutOfMemoryError _) {
                abandon(nowMs); // A key may be neither indexed nor recorded as missing.
            }
        }
        if (!isAbandoned && lacksMemory() && index.memory.isOptional()) {
            abandon(nowMs);
        } else if (backlog.isEmpty()) {
            backlog = new Backlog(); // The tables of the old one do not shrink.
            doneCount = 0;
            index.memory.setOptional(false);
        }
        return spentSteps - start;
    }

    private void abandon(long nowMs) {
        isAbandoned = true;
        abandonedAtMs = nowMs;
        retryMs = Math.clamp(2 * retryMs, FIRST_RETRY_MS, MAX_RETRY_MS);
        clear();
        index.memory.releaseSince(0);
    }

    private void runTask(Database db, long nowMs) {
        if (backlog.isListing()) {
            listPage(db);
            return;
        }
        spentSteps += STEPS_PER_KEY;
        doneCount++;
        Refresh refresh = backlog.dueRefresh();
        if (refresh == null) {
            String key = backlog.firstKey();
            backlog.remove(key);
            replace(db, key, nowMs);
            return;
        }
        Document document = refresh.next();
        if (document == null) {
            backlog.removeDueRefresh();
            return;
        }
        Source source = reader.sourceOf(db, db.find(Bytes.latin1(document.key())), nowMs);
        if (source == null || refresh.affects(source)) {
            replace(db, document.key(), nowMs);
        }
    }

    private void listPage(Database db) {
        spentSteps += Backlog.KEYS_PER_PAGE;
        try {
            backlog.listPage(db, index);
        } catch (OutOfMemoryError _) {
            listingLacksMemory = true;
        }
    }

    // ---- Changes

    /** Retries the keys that are left out, and applies the expiry times that have passed since the last call. */
    void advanceTo(Database db, long nowMs) {
        boolean hasMemory = true;
        while (hasMemory && !postponed.isEmpty()) {
            hasMemory = replace(db, postponed.first(), nowMs);
        }
        if (hasMemory && listingLacksMemory) {
            listingLacksMemory = false;
            work(db, nowMs, 1);
        }
        if (nowMs < latestMs) {
            latestMs = nowMs;
            for (String key : List.copyOf(withExpiredData)) {
                submit(db, key, nowMs);
            }
        }
        while (!expiring.isEmpty() && expiring.first().deadlineMs < nowMs) {
            submit(db, expiring.first().key(), nowMs);
        }
    }

    /** Follows a rename. The document keeps its ID, or its place in the backlog, unless the filter may reject it. */
    void rename(Database db, String from, String to, long nowMs) {
        Document document = index.document(from);
        boolean isWaiting = index.schema().covers(from) && backlog.contains(from);
        if ((document == null && !isWaiting)
                || reader.filtersByKey()
                || !index.schema().covers(to)
                || withExpiredData.contains(from)) {
            submit(db, from, nowMs);
            update(db, to, nowMs);
        } else if (!from.equals(to)) {
            remove(to);
            if (document == null) {
                backlog.rename(from, to);
            } else {
                index.rename(document, to);
            }
        }
    }

    /** Follows a write. It also does one task of the backlog, so that writes cannot keep a scan from ending. */
    void update(Database db, String key, long nowMs) {
        if (submit(db, key, nowMs)) {
            work(db, nowMs, 1);
        }
    }

    /** Indexes a key now, or after the backlog. Returns true in the second case. */
    private boolean submit(Database db, String key, long nowMs) {
        if (isAbandoned || !index.schema().covers(key)) {
            return false;
        }
        if (backlog.isEmpty()) {
            index.memory.setOptional(false); // A deletion may have ended the scan.
            replace(db, key, nowMs);
            return false;
        }
        remove(key);
        if (db.find(Bytes.latin1(key)) != null) {
            backlog.add(key);
        }
        return true;
    }

    /** Replaces the document of a key with the key's current value. Returns false if it is postponed. */
    private boolean replace(Database db, String key, long nowMs) {
        if (index.maxId == MAX_ID) {
            renumber(db, nowMs);
        }
        long reservedBytes = index.memory.reservedBytes();
        try {
            remove(key);
            add(db, key, nowMs);
        } catch (OutOfMemoryError _) {
            remove(key);
            postponed.add(key);
            index.memory.releaseSince(reservedBytes);
            index.errors().add(key, "Not enough memory to index the document");
            return false;
        }
        return true;
    }

    private void add(Database db, String key, long nowMs) {
        KeyEntry entry = db.find(Bytes.latin1(key));
        Source source = reader.sourceOf(db, entry, nowMs);
        if (entry == null || source == null) {
            return;
        }
        latestMs = Math.max(latestMs, nowMs);
        long deadlineMs = entry.expireAtMs() == KeyEntry.NEVER ? Long.MAX_VALUE : entry.expireAtMs();
        if (deadlineMs < nowMs) {
            withExpiredData.add(key);
            return;
        }
        DocumentContent content = reader.read(key, source);
        if (source instanceof HashSource hash) {
            deadlineMs = Math.min(deadlineMs, hash.deadlineMs());
            if (hash.sawExpiredField()) {
                withExpiredData.add(key);
            }
        }
        if (content != null) {
            spentSteps += content.steps();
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
        backlog.remove(key);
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
        keys.forEach(key -> replace(db, key, nowMs));
        backlog.removeRefreshes(); // They hold old IDs, and every document has the current definition now.
    }
}
