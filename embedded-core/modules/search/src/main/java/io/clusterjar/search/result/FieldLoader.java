package io.clusterjar.search.result;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.store.HashValue;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.Value;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.json.JsonDocument;
import io.clusterjar.json.path.JsonPath;
import io.clusterjar.json.value.JsonArray;
import io.clusterjar.json.value.JsonValue;
import io.clusterjar.json.value.JsonWriter;
import io.clusterjar.search.expression.Datum;
import io.clusterjar.search.index.Document;
import io.clusterjar.search.index.Index;
import io.clusterjar.search.index.Omission;
import io.clusterjar.search.index.Omissions;
import io.clusterjar.search.schema.Field;
import io.clusterjar.search.schema.FieldOption;
import io.clusterjar.search.schema.FieldType;
import io.clusterjar.search.schema.Schema;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import org.jspecify.annotations.Nullable;

/** Reads the fields of documents from their hashes or JSON values, for the duration of one command. */
public final class FieldLoader {
    /** The name under which a document's key can be loaded. */
    public static final String KEY = "__key";

    private static final String ROOT = "$";
    private static final int FIRST_DIALECT_WITH_ALL_MATCHES = 3;
    private static final long RESERVATION_STEP_BYTES = 1 << 20;

    private final Call call;
    private final Schema schema;
    private final Omissions omissions;
    private final boolean returnsAllMatches;
    private final Map<String, Optional<JsonPath>> paths = new HashMap<>();
    private long unreservedBytes;

    public FieldLoader(Call call, Index index, int dialect) {
        this.call = call;
        this.schema = index.schema();
        this.omissions = index.omissions();
        this.returnsAllMatches = dialect >= FIRST_DIALECT_WITH_ALL_MATCHES;
    }

    /** Returns a field of the schema, any other hash field, or the match of a JSON path; null if it is absent. */
    public @Nullable Datum load(Document document, String nameOrPath) {
        if (nameOrPath.equals(KEY)) {
            return Datum.of(document.key());
        }
        Field field = schema.field(nameOrPath);
        boolean numeric = field != null && field.type() == FieldType.NUMERIC;
        Value value = valueOf(document);
        Datum loaded = null;
        if (value instanceof HashValue hash) {
            loaded = fromHash(hash, field == null ? nameOrPath : field.identifier(), numeric);
        } else if (value instanceof JsonDocument json) {
            JsonPath path = field == null ? path(nameOrPath) : field.path();
            loaded = path == null ? null : fromJson(path.select(json.root()));
            if (field != null && loaded != null && path != null && path.isStatic() && staysPlain(document, field)) {
                loaded = loaded.plain();
            }
        }
        return loaded == null ? null : counted(loaded);
    }

    /** Returns a hash's fields except those with the score, language and payload, or a JSON value as {@code $}. */
    public Map<String, Datum> loadAll(Document document) {
        Map<String, Datum> fields = new LinkedHashMap<>();
        Value value = valueOf(document);
        if (value instanceof HashValue hash) {
            hash.forEachWhile((name, content) -> {
                String text = Bytes.text(name);
                if (!isHidden(text) && !isExpired(hash, name)) {
                    unreservedBytes += name.length;
                    fields.put(text, counted(Datum.of(Bytes.text(content))));
                }
                return true;
            });
        } else if (value instanceof JsonDocument json) {
            byte[] text =
                    returnsAllMatches ? JsonWriter.toBytes(List.of(json.root())) : JsonWriter.toBytes(json.root());
            fields.put(ROOT, counted(Datum.of(Bytes.text(text))));
        }
        return fields;
    }

    /** Returns the normalised value that the index keeps for a sortable field, and fails if that was omitted. */
    public @Nullable Datum sortable(Document document, Field field) {
        Datum value = document.sortValue(field);
        Omission omission = value == null ? omissions.of(field).find(document.id()) : null;
        if (omission != null) {
            throw omission.error();
        }
        return value;
    }

    /** Sortable numbers and tags stay plain in dialect 3. */
    private boolean staysPlain(Document document, Field field) {
        return returnsAllMatches
                && field.has(FieldOption.SORTABLE)
                && (field.type() == FieldType.NUMERIC || field.type() == FieldType.TAG)
                && sortable(document, field) != null;
    }

    private @Nullable Value valueOf(Document document) {
        KeyEntry entry = call.db(0).find(Bytes.latin1(document.key()));
        return entry == null || entry.isExpired(call.nowMs()) ? null : entry.value();
    }

    private boolean isHidden(String name) {
        return name.equals(schema.scoreField())
                || name.equals(schema.languageField())
                || name.equals(schema.payloadField());
    }

    private boolean isExpired(HashValue hash, byte[] name) {
        long expiryMs = hash.hasTtls() ? hash.expiryMs(name) : KeyEntry.NEVER;
        return expiryMs >= 0 && expiryMs < call.nowMs();
    }

    private @Nullable Datum fromHash(HashValue hash, String identifier, boolean numeric) {
        byte[] name = Bytes.latin1(identifier);
        byte[] content = hash.get(name);
        if (content == null || isExpired(hash, name)) {
            return null;
        }
        Datum text = Datum.of(Bytes.text(content));
        OptionalDouble number = numeric ? text.number() : OptionalDouble.empty();
        return number.isPresent() ? Datum.of(number.getAsDouble()) : text;
    }

    private @Nullable JsonPath path(String text) {
        return paths.computeIfAbsent(text, FieldLoader::compile).orElse(null);
    }

    /** A name that is no valid path is not an error: it selects nothing. */
    private static Optional<JsonPath> compile(String text) {
        try {
            return text.startsWith(ROOT) ? Optional.of(JsonPath.compile(text)) : Optional.empty();
        } catch (CommandError invalid) {
            return Optional.empty();
        }
    }

    private @Nullable Datum fromJson(List<JsonValue> matches) {
        if (matches.isEmpty()) {
            return null;
        }
        JsonValue first = matches.getFirst();
        if (!returnsAllMatches) {
            return Datum.ofJson(first);
        }
        if (first instanceof JsonArray array) {
            if (array.size() == 0) {
                return null;
            }
            first = array.get(0);
        }
        return new Datum.Matches(Datum.ofJson(first), Bytes.text(JsonWriter.toBytes(matches)));
    }

    /** Stops the command before the loaded values exhaust the heap. */
    private Datum counted(Datum value) {
        unreservedBytes += value.sizeBytes();
        if (unreservedBytes >= RESERVATION_STEP_BYTES) {
            call.reserveMemory(unreservedBytes);
            unreservedBytes = 0;
        }
        return value;
    }
}
