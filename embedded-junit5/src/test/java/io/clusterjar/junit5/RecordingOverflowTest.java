package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.FailureReport;
import io.clusterjar.LocalClient;
import io.clusterjar.access.Handles;
import io.clusterjar.engine.recording.RequestRecording;
import io.clusterjar.internal.findings.Findings;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RecordingOverflowTest {
    private static final int HEADER_BYTES = 16;
    private static final int FIELD_BYTES = 8;
    private static final int MAP_ENTRY_BYTES = 48;

    @Tag("slow")
    @Test
    void shouldStayBoundedAndReportTheGapWhenTheRecordingOverflows() throws IllegalAccessException {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().recordRequests(true).startStepped(1);
                LocalClient client = redis.client()) {
            for (int i = 0; i < 1_100; i++) {
                redis.node(0).execute("DEBUG", "CHANGE-REPL-ID");
                client.execute("CLIENT", "SETNAME", i + "n".repeat(100));
                client.execute(longRequest("MGET"));
                client.execute(longRequest("MSET"));
                client.execute(longRequest("MSET"));
            }
            for (int i = 0; i < 100; i++) {
                String unknown = "unknown" + i;
                assertThatThrownBy(() -> client.execute(unknown)).hasMessageContaining("unknown command");
            }

            RequestRecording recording = Handles.deployment(redis)
                    .launcher()
                    .requests()
                    .recordingSwitch()
                    .recording();
            assertThat(recording.evictedWrites()).isPositive().isLessThan(recording.evictedRequests());
            assertThat(retainedBytes(recording)).isBetween(3_300_000L, 4_000_000L);
            assertThat(redis.lostWrites().toString()).endsWith(Findings.INCOMPLETE);
            AssertionError failure = FailureReport.attach(new AssertionError("failed"), getClass(), "overflow", redis);
            assertThat(failure).hasStackTraceContaining(Findings.INCOMPLETE);

            redis.reset();
            assertThat(redis.lostWrites().isComplete()).isTrue();
            assertThat(retainedBytes(recording)).isLessThan(500_000L);
        }
    }

    private static String[] longRequest(String command) {
        String[] words = new String[17];
        Arrays.fill(words, "x".repeat(100));
        words[0] = command;
        return words;
    }

    /** Estimates the heap of the recording. Objects of other engine packages belong to the nodes and are not followed. */
    private static long retainedBytes(RequestRecording recording) throws IllegalAccessException {
        Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        ArrayDeque<Object> pending = new ArrayDeque<>(Set.of(recording));
        Consumer<Object> visit = object -> {
            if (object != null && seen.add(object)) {
                pending.add(object);
            }
        };
        seen.add(recording);
        long bytes = 0;
        while (!pending.isEmpty()) {
            bytes += HEADER_BYTES + contentBytes(pending.remove(), visit);
        }
        return bytes;
    }

    private static long contentBytes(Object object, Consumer<Object> visit) throws IllegalAccessException {
        if (object instanceof byte[] array) {
            return array.length;
        } else if (object instanceof String text) {
            return 2L * HEADER_BYTES + text.length();
        } else if (object instanceof Object[] array) {
            return contentBytes(Arrays.asList(array), visit);
        } else if (object instanceof Collection<?> elements) {
            elements.forEach(visit);
            return (long) FIELD_BYTES * elements.size();
        } else if (object instanceof Map<?, ?> map) {
            map.keySet().forEach(visit);
            map.values().forEach(visit);
            return (long) MAP_ENTRY_BYTES * map.size();
        }
        long bytes = 0;
        if (Objects.equals(object.getClass().getPackage(), RequestRecording.class.getPackage())) {
            for (Field field : object.getClass().getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    bytes += FIELD_BYTES;
                    field.setAccessible(true);
                    visit.accept(field.getType().isPrimitive() ? null : field.get(object));
                }
            }
        }
        return bytes;
    }
}
