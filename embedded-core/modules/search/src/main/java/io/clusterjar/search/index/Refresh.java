package io.clusterjar.search.index;

import io.clusterjar.search.schema.Field;
import io.clusterjar.search.schema.FieldOption;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A walk over the documents that a change of the definition can affect. It keeps only IDs, so the index may change
 * between its steps. Used only on the node's thread.
 */
final class Refresh {
    private static final int NOT_STARTED = -1;

    private final Index index;
    private final List<Supplier<PostingList<?>>> lists;
    private final Predicate<Source> isAffected;
    private int list;
    private int nextId;

    /** Documents with a higher ID were indexed after the walk began. */
    private int lastId = NOT_STARTED;

    private long remaining;

    private Refresh(Index index, List<Supplier<PostingList<?>>> lists, Predicate<Source> isAffected) {
        this.index = index;
        this.lists = lists;
        this.isAffected = isAffected;
        remaining = candidateCount();
    }

    /** Selects the documents that contain one of the terms. */
    static Refresh ofTerms(Index index, List<String> terms) {
        List<Supplier<PostingList<?>>> lists = terms.stream()
                .<Supplier<PostingList<?>>>map(
                        term -> () -> index.postings(term).reader())
                .toList();
        return new Refresh(index, lists, _ -> true);
    }

    /** Selects the documents that have one of the fields, or all if the absence of one is indexed. */
    static Refresh ofFields(Index index, List<Field> fields) {
        return new Refresh(
                index,
                List.of(index::documents),
                source -> fields.stream().anyMatch(field -> field.has(FieldOption.INDEXMISSING) || source.has(field)));
    }

    private long candidateCount() {
        return lists.stream().mapToLong(postings -> postings.get().size()).sum();
    }

    /** Returns the next document to test with {@link #affects}, or null after the last. */
    @Nullable
    Document next() {
        if (lastId == NOT_STARTED) {
            lastId = index.maxId;
            remaining = candidateCount();
        }
        for (; list < lists.size(); list++, nextId = 0) {
            int id = lists.get(list).get().nextId(nextId);
            if (id <= lastId) {
                nextId = id + 1;
                remaining--;
                return index.document(id);
            }
        }
        return null;
    }

    boolean affects(Source source) {
        return isAffected.test(source);
    }

    /** Estimates the number of documents that are left, as at least 1. */
    long remaining() {
        return Math.max(1, remaining);
    }
}
