package io.clusterjar.control.http;

import java.lang.reflect.Type;
import java.util.List;

/**
 * A JSON field.
 *
 * @param omitted true if a response leaves the field out instead of writing null
 */
public record Property(String name, Type type, String description, boolean nullable, boolean omitted) {
    /** Returns the fields of a struct or record. */
    static List<Property> of(Type type) {
        return type instanceof JsonType.Struct struct
                ? struct.properties()
                : RecordFields.propertiesOf((Class<?>) type);
    }
}
