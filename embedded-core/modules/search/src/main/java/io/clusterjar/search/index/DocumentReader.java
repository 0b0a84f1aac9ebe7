package io.clusterjar.search.index;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.store.HashValue;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.ValueType;
import io.clusterjar.json.JsonDocument;
import io.clusterjar.search.expression.Datum;
import io.clusterjar.search.expression.Expression;
import io.clusterjar.search.expression.ExpressionException;
import io.clusterjar.search.schema.Field;
import io.clusterjar.search.schema.FieldType;
import org.jspecify.annotations.Nullable;

/** Reads keys as the documents of one index, and counts the failures. */
record DocumentReader(Index index) {
    private static final String KEY_PROPERTY = "__key";

    /** Returns true if the filter of the index reads a property. */
    boolean filtersBy(String property) {
        Expression filter = index.schema().filter();
        return filter != null && filter.properties().contains(property);
    }

    boolean filtersByKey() {
        return filtersBy(KEY_PROPERTY);
    }

    /** Returns null if the key is missing or has another type than the index covers. */
    @Nullable
    Source sourceOf(Database db, @Nullable KeyEntry entry, long nowMs) {
        if (entry == null) {
            return null;
        }
        if (index.schema().onJson()) {
            return entry.type() == ValueType.MODULE && entry.value() instanceof JsonDocument json
                    ? new JsonSource(json.root(), !db.usesOffHeap())
                    : null;
        }
        return entry.type() == ValueType.HASH
                ? new HashSource((HashValue) entry.value(), !db.usesOffHeap(), nowMs)
                : null;
    }

    /**
     * Returns null if the filter rejects the key, or if a value is invalid. An invalid value counts as a failure, and
     * so does a document with omissions.
     */
    @Nullable
    DocumentContent read(String key, Source source) {
        Field current = null;
        try {
            DocumentContent content = begin(key, source);
            if (content == null) {
                return null;
            }
            for (Field field : index.schema().fields()) {
                current = field;
                content.read(field);
            }
            if (!content.omitted.isEmpty()) {
                DocumentContent.Omitted first = content.omitted.getFirst();
                countFailure(key, first.field(), first.reason());
            }
            return content;
        } catch (CommandError e) {
            countFailure(key, current, index.config().version().errorText(e));
            return null;
        }
    }

    /** Returns the content without its fields, or null if the filter rejects the key. */
    private @Nullable DocumentContent begin(String key, Source source) {
        try {
            return passesFilter(key, source) ? new DocumentContent(index, source) : null;
        } catch (DocumentLimitException e) {
            DocumentContent content = new DocumentContent(index, source);
            content.omit(null, e);
            return content;
        }
    }

    private void countFailure(String key, @Nullable Field field, String reason) {
        index.errors().add(key, reason);
        if (field != null) {
            index.errors(field).add(key, reason);
        }
    }

    private boolean passesFilter(String key, Source source) {
        Expression filter = index.schema().filter();
        try {
            return filter == null
                    || filter.evaluate(name -> property(key, source, name)).isTrue();
        } catch (ExpressionException _) {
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
