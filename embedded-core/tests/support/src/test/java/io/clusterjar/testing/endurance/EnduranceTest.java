package io.clusterjar.testing.endurance;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.testing.Precondition;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Timer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Shows that the check finds a leak of each resource. */
@Tag("slow")
class EnduranceTest {
    private final List<Object> kept = new ArrayList<>();
    private final List<Closeable> open = new ArrayList<>();

    @ParameterizedTest
    @EnumSource
    void shouldFailWhenEachAttemptLeaks(Resource resource, @TempDir Path directory) throws Exception {
        Precondition.require(
                Usage.measure(directory, 0).amounts().containsKey(resource), "this JVM cannot measure " + resource);
        boolean onHeap = resource == Resource.LIVE_OBJECTS || resource == Resource.LIVE_BYTES;
        Endurance check = new Endurance(directory)
                .firstRound(onHeap ? 1000 : resource == Resource.THREADS ? 20 : 50)
                .withLog(() -> resource == Resource.LOG_LINES ? kept.size() : 0);
        try {
            assertThatThrownBy(() -> check.assertNoGrowthPer(() -> kept.add(allocate(resource, directory))))
                    .hasMessageContaining(resource + "=");
        } finally {
            for (Closeable each : open) {
                each.close();
            }
        }
    }

    private Object allocate(Resource resource, Path directory) throws IOException {
        return switch (resource) {
            case LIVE_OBJECTS -> new Object[] {new Object()};
            case LIVE_BYTES -> new byte[1000];
            case DIRECT_BYTES -> ByteBuffer.allocateDirect(1000);
            case THREADS -> open.add(new Timer(true)::cancel);
            case DESCRIPTORS -> open.add(SocketChannel.open());
            case FILES -> Files.createTempFile(directory, "temp", "");
            case LOG_LINES -> "line";
        };
    }
}
