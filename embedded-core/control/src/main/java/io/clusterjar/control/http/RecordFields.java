package io.clusterjar.control.http;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The JSON fields of records, in declaration order, with those of an unwrapped component in its place. Thread-safe. */
final class RecordFields {
    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> record) {
            return find(record, List.of());
        }
    };

    /** A field, and the accessors that lead from the outermost record to its value. */
    private record Field(Property property, List<Method> accessors) {
        @Nullable
        Object valueIn(Record record) {
            Object value = record;
            try {
                for (Method accessor : accessors) {
                    value = accessor.invoke(value);
                }
            } catch (ReflectiveOperationException e) {
                throw new LinkageError(
                        "Cannot read " + property.name() + " of "
                                + record.getClass().getName(),
                        e);
            }
            return value;
        }
    }

    private RecordFields() {}

    static List<Property> propertiesOf(Class<?> record) {
        return FIELDS.get(record).stream().map(Field::property).toList();
    }

    /** Returns the values by name, without the null values of {@linkplain Property#omitted omitted} fields. */
    static Map<String, @Nullable Object> valuesOf(Record record) {
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        for (Field field : FIELDS.get(record.getClass())) {
            Object value = field.valueIn(record);
            if (value != null || !field.property().omitted()) {
                values.put(field.property().name(), value);
            }
        }
        return values;
    }

    private static List<Field> find(Class<?> record, List<Method> outerAccessors) {
        List<Field> fields = new ArrayList<>();
        for (RecordComponent component : record.getRecordComponents()) {
            Method accessor = component.getAccessor();
            accessor.setAccessible(true);
            List<Method> accessors =
                    Stream.concat(outerAccessors.stream(), Stream.of(accessor)).toList();
            if (accessor.isAnnotationPresent(JsonUnwrapped.class)) {
                fields.addAll(find(component.getType(), accessors));
            } else if (!accessor.isAnnotationPresent(JsonIgnore.class)) {
                fields.add(new Field(property(component), accessors));
            }
        }
        return List.copyOf(fields);
    }

    private static Property property(RecordComponent component) {
        Method accessor = component.getAccessor();
        JsonProperty renamed = accessor.getAnnotation(JsonProperty.class);
        JsonPropertyDescription description = accessor.getAnnotation(JsonPropertyDescription.class);
        return new Property(
                renamed == null || renamed.value().isEmpty() ? component.getName() : renamed.value(),
                component.getGenericType(),
                description == null ? "" : description.value(),
                component.getAnnotatedType().isAnnotationPresent(Nullable.class),
                accessor.isAnnotationPresent(JsonInclude.class)
                        || component.getDeclaringRecord().isAnnotationPresent(JsonInclude.class));
    }
}
