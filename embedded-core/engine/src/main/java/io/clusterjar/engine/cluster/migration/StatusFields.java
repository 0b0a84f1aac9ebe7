package io.clusterjar.engine.cluster.migration;

import io.clusterjar.engine.command.Reply;
import java.util.LinkedHashMap;
import java.util.Map;

/** A map reply whose values are strings and integers. */
final class StatusFields {
    private final Map<String, Object> fields = new LinkedHashMap<>();

    StatusFields add(String name, String value) {
        fields.put(name, value);
        return this;
    }

    StatusFields add(String name, long value) {
        fields.put(name, value);
        return this;
    }

    void writeTo(Reply reply) {
        reply.map(fields.size());
        fields.forEach((name, value) -> {
            reply.bulk(name);
            if (value instanceof Long number) {
                reply.integer(number);
            } else {
                reply.bulk(value.toString());
            }
        });
    }
}
