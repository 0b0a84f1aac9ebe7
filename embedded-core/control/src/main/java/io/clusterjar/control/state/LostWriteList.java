package io.clusterjar.control.state;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterjar.LostWrite;
import io.clusterjar.LostWrites;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The lost writes of a deployment. */
record LostWriteList(
        @JsonPropertyDescription("False if further writes may have been lost, because the recording has overflowed.")
        boolean complete,

        @JsonPropertyDescription("The number of lost writes, including those beyond the limit.")
        int count,

        @JsonPropertyDescription("The first lost writes, in the order of their acknowledgement.")
        List<LostWriteInfo> writes) {
    record LostWriteInfo(
            @JsonPropertyDescription("The command and its arguments, truncated.")
            String request,

            @JsonPropertyDescription("The first key, truncated.") @Nullable
            String key,

            @JsonPropertyDescription("The client that sent it.")
            String client,

            @JsonPropertyDescription("The node that acknowledged it.")
            String node,

            @JsonPropertyDescription("The kind of event that discarded it.")
            LostWrite.Cause cause,

            @JsonPropertyDescription("That event as a clause.")
            String reason,

            @JsonPropertyDescription("The time of the acknowledgement.")
            long acknowledgedAtMs,

            @JsonPropertyDescription("The time at which it was discarded.")
            long discardedAtMs,

            @JsonPropertyDescription("True if Redis' guarantees permit the loss.")
            boolean permitted,

            @JsonPropertyDescription("Why they do or do not permit it, as a clause.")
            String explanation) {
        static LostWriteInfo of(LostWrite write) {
            return new LostWriteInfo(
                    write.request(),
                    write.key().orElse(null),
                    write.client(),
                    write.node(),
                    write.cause(),
                    write.reason(),
                    write.acknowledgedAt().toMillis(),
                    write.discardedAt().toMillis(),
                    write.isPermitted(),
                    write.explanation());
        }
    }

    static LostWriteList of(LostWrites lost, int limit) {
        return new LostWriteList(
                lost.isComplete(),
                lost.size(),
                lost.stream().limit(limit).map(LostWriteInfo::of).toList());
    }
}
