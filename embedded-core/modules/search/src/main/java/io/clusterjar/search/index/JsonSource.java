package io.clusterjar.search.index;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.json.path.JsonPath;
import io.clusterjar.json.value.JsonArray;
import io.clusterjar.json.value.JsonBoolean;
import io.clusterjar.json.value.JsonContainer;
import io.clusterjar.json.value.JsonNull;
import io.clusterjar.json.value.JsonNumber;
import io.clusterjar.json.value.JsonString;
import io.clusterjar.json.value.JsonValue;
import io.clusterjar.search.error.ErrorCode;
import io.clusterjar.search.error.SearchError;
import io.clusterjar.search.expression.Datum;
import io.clusterjar.search.schema.Field;
import io.clusterjar.search.schema.FieldType;
import io.clusterjar.search.vector.Point;
import io.clusterjar.search.vector.VectorIndex;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A JSON document. A field has several values if its path selects several, or one array. Nulls are skipped. */
record JsonSource(JsonValue root, boolean staysOnHeap) implements Source {

    @Override
    public boolean has(Field field) {
        try {
            return !select(field).isEmpty();
        } catch (DocumentLimitException _) {
            return true; // Reading the field reports it.
        }
    }

    @Override
    public @Nullable List<String> strings(Field field) {
        List<JsonValue> selected = select(field);
        if (selected.isEmpty()) {
            return null;
        }
        List<String> strings = new ArrayList<>();
        boolean isScalar = selected.size() == 1 && !(selected.getFirst() instanceof JsonArray);
        if (!isScalar && field.type() == FieldType.GEOSHAPE) {
            throw new CommandError("GEOMETRY field does not support array type");
        }
        for (JsonValue value : flatten(selected)) {
            if (value instanceof JsonString string) {
                strings.add(string.byteString());
            } else if (isScalar && field.type() == FieldType.TAG && value instanceof JsonBoolean flag) {
                strings.add(String.valueOf(flag.value()));
            } else if (!(value instanceof JsonNull)) {
                throw isScalar
                        ? wrongType(value)
                        : new SearchError(ErrorCode.VALUE_BAD, "TEXT/TAG fields can only contain strings or nulls");
            }
        }
        return strings;
    }

    @Override
    public double @Nullable [] numbers(Field field) {
        List<JsonValue> selected = select(field);
        if (selected.isEmpty()) {
            return null;
        }
        boolean isScalar = selected.size() == 1 && !(selected.getFirst() instanceof JsonArray);
        List<JsonValue> values = flatten(selected);
        double[] numbers = new double[values.size()];
        int count = 0;
        for (JsonValue value : values) {
            if (value instanceof JsonNumber number) {
                numbers[count++] = number.doubleValue();
            } else if (!(value instanceof JsonNull)) {
                throw isScalar
                        ? wrongType(value)
                        : new SearchError(ErrorCode.VALUE_BAD, "NUMERIC fields can only contain numeric or nulls");
            }
        }
        return Arrays.copyOf(numbers, count);
    }

    @Override
    public Point @Nullable [] vectors(Field field, VectorIndex index) {
        List<JsonValue> selected = select(field);
        for (JsonValue value : selected) {
            if (value != JsonNull.NULL && !(value instanceof JsonArray)) {
                throw wrongType(value);
            }
        }
        return selected.isEmpty() ? null : index.fromJson(selected, staysOnHeap);
    }

    @Override
    public @Nullable Datum first(String identifier) {
        JsonPath path;
        try {
            path = JsonPath.compile(identifier);
        } catch (CommandError _) {
            return null; // A name that is no path selects nothing.
        }
        List<JsonValue> selected = select(path);
        return selected.isEmpty() ? null : Datum.ofJson(selected.getFirst());
    }

    private List<JsonValue> select(Field field) {
        return select(Objects.requireNonNull(field.path()));
    }

    private List<JsonValue> select(JsonPath path) {
        try {
            return path.select(root);
        } catch (CommandError e) { // A valid path fails only at a limit, or with an unsupported regular expression.
            throw DocumentLimitException.ofPath(e.text());
        }
    }

    private static List<JsonValue> flatten(List<JsonValue> selected) {
        if (selected.size() != 1 || !(selected.getFirst() instanceof JsonArray array)) {
            return selected;
        }
        List<JsonValue> elements = new ArrayList<>(array.size());
        for (int i = 0; i < array.size(); i++) {
            elements.add(array.get(i));
        }
        return elements;
    }

    private static CommandError wrongType(JsonValue value) {
        String reason = switch (value) {
            case JsonString _ -> "String type can represent only TEXT, TAG, GEO or GEOMETRY field";
            case JsonNumber _ -> "Numeric type can represent only NUMERIC field";
            case JsonBoolean _ -> "Boolean type can be represent only TAG field";
            case JsonContainer _, JsonNull _ -> "Object type can represent only GEOMETRY fields";
        };
        return new SearchError(ErrorCode.JSON_TYPE_INVALID, "Invalid JSON type: " + reason);
    }
}
