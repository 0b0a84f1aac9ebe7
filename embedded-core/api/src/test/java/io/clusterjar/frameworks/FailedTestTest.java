package io.clusterjar.frameworks;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.FailureReport;
import io.clusterjar.access.Handles;
import io.clusterjar.engine.recording.RequestRecording;
import io.clusterjar.internal.launch.RecordingSwitch;
import java.lang.reflect.Field;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;

class FailedTestTest {
    @Test
    void shouldKeepTheFailureWhenTheAnalysisOfRequestsThrows() throws ReflectiveOperationException {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().recordRequests(true).startStepped(1)) {
            LongSupplier broken = () -> {
                throw new ArithmeticException("broken analysis");
            };
            Field recording = RecordingSwitch.class.getDeclaredField("recording");
            recording.setAccessible(true);
            recording.set(
                    Handles.deployment(redis).launcher().requests().recordingSwitch(),
                    new RequestRecording(broken, () -> false, name -> false));

            Throwable failure = FailureReport.attach(new AssertionError("own"), getClass(), "fails", redis);

            assertThat(failure).hasMessage("own");
            assertThat(failure.getSuppressed()[0].getMessage())
                    .containsPattern("Cannot build the timeline: .*broken analysis");
        }
    }
}
