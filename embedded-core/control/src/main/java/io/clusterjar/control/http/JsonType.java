package io.clusterjar.control.http;

import java.lang.reflect.Type;
import java.util.List;

/** The types of a request whose fields are known only at run time. Scalars are classes, as in a record. */
public sealed interface JsonType extends Type {
    /** An object, which is bound to a map of the fields that are not null. */
    record Struct(String name, List<Property> properties) implements JsonType {}

    /** An array. */
    record ListOf(Type element) implements JsonType {}

    /** A string with documented values. The handler checks it. */
    record Choice(List<String> names) implements JsonType {}
}
