package io.clusterjar.engine.sentinel.monitor;

import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.engine.util.Bytes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Extracts text from RESP replies. Each method returns null for a reply of another type. */
final class SentinelReplies {
    private SentinelReplies() {}

    static @Nullable String statusOrError(RespValue reply) {
        return reply instanceof RespValue.Status status
                ? status.text()
                : reply instanceof RespValue.ErrorReply error ? error.text() : null;
    }

    static @Nullable String bulkText(RespValue reply) {
        return reply instanceof RespValue.Bulk bulk ? Bytes.text(bulk.bytes()) : null;
    }

    static @Nullable String pubSubPayload(RespValue reply) {
        List<RespValue> parts = reply instanceof RespValue.Array array ? array.elements() : List.of();
        return parts.size() == 3 && "message".equals(bulkText(parts.get(0))) ? bulkText(parts.get(2)) : null;
    }
}
