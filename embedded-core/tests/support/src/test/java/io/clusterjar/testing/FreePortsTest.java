package io.clusterjar.testing;

import static io.clusterjar.testing.FreePorts.BLOCK_SIZE;
import static io.clusterjar.testing.FreePorts.BUS_OFFSET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FreePortsTest {
    private static List<Integer> rotation(Supplier<Integer> ports) {
        return Stream.generate(ports).limit(BLOCK_SIZE).toList();
    }

    @Test
    void shouldNotRepeatPortsWhenTheyAreNotBoundYet() throws IOException {
        try (FreePorts block = FreePorts.reserveBlock()) {
            int first = block.take(3);

            assertThat(block.take(1)).isGreaterThanOrEqualTo(first + 3);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, BUS_OFFSET})
    void shouldSkipAPortWhenItOrItsBusPortIsInUse(int offset) throws IOException {
        try (FreePorts block = FreePorts.reserveBlock();
                ServerSocket server = FreePorts.listen(block.take(1) + offset)) {
            assertThat(rotation(() -> block.take(1))).doesNotContain(server.getLocalPort() - offset);
            assertThatIllegalStateException().isThrownBy(() -> block.take(BLOCK_SIZE - 1));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, BLOCK_SIZE})
    void shouldThrowWhenTheCountDoesNotFitABlock(int count) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> FreePorts.consecutive(count))
                .withMessageStartingWith("count=" + count);
    }

    @Test
    void shouldShareNoPortWhenAnotherJvmHasItsOwnTemporaryDirectory(@TempDir Path directory) throws Exception {
        List<Integer> own = rotation(FreePorts::next);
        Process other = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Djava.io.tmpdir=" + directory,
                        "-cp",
                        System.getProperty("java.class.path"),
                        PortPrinter.class.getName())
                .start();

        assertThat(other.inputReader().lines().map(Integer::valueOf))
                .hasSize(BLOCK_SIZE)
                .doesNotContainAnyElementsOf(own);
        assertThat(other.waitFor()).isZero();
    }

    static final class PortPrinter {
        public static void main(String[] args) {
            rotation(FreePorts::next).forEach(System.out::println);
        }
    }
}
