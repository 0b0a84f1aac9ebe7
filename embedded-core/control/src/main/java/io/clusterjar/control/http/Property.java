package io.clusterjar.control.http;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A JSON field.
 *
 * @param omitted true if a response leaves the field out instead of writing null
 */
public record Property(String name, Type type, String description, boolean nullable, boolean omitted) {
    /** Returns the fields of a struct or record in declaration order, with those of unwrapped components in their place. */
    static List<Property> of(Type type) {
        if (type instanceof JsonType.Struct struct) {
            return struct.properties();
        }
        Class<?> record = (Class<?>) type;
        List<Property> properties = new ArrayList<>();
        for (RecordComponent component : record.getRecordComponents()) {
            Method accessor = component.getAccessor();
            if (accessor.isAnnotationPresent(JsonUnwrapped.class)) {
                properties.addAll(of(component.getType()));
            } else if (!accessor.isAnnotationPresent(JsonIgnore.class)) {
                JsonProperty renamed = accessor.getAnnotation(JsonProperty.class);
                JsonPropertyDescription description = accessor.getAnnotation(JsonPropertyDescription.class);
                properties.add(new Property(
                        renamed == null || renamed.value().isEmpty() ? component.getName() : renamed.value(),
                        component.getGenericType(),
                        description == null ? "" : description.value(),
                        component.getAnnotatedType().isAnnotationPresent(Nullable.class),
                        accessor.isAnnotationPresent(JsonInclude.class)
                                || record.isAnnotationPresent(JsonInclude.class)));
            }
        }
        return properties;
    }
}
