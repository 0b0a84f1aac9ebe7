package io.clusterjar.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.testing.OtherJvm;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class HeapGarbageTest {
    /** Fills most of the heap with garbage, then requests memory. */
    static final class Program {
        private static final int MEGABYTE = 1024 * 1024;
        private static volatile byte[] garbage = {};

        private Program() {}

        public static void main(String[] arguments) {
            HeapBudget heap = new HeapBudget(Runnable::run);
            for (int i = 0; i < 45; i++) {
                garbage = new byte[MEGABYTE];
            }
            garbage = new byte[0];
            System.out.print(heap.share().canStore(1000 + garbage.length) ? "room" : "full");
        }
    }

    @Test
    void shouldNotCountGarbageWhenExplicitGcIsDisabled() throws IOException {
        Process process = OtherJvm.start(
                System.getProperty("java.home"),
                List.of(
                        "-XX:+DisableExplicitGC",
                        "-XX:+UseSerialGC",
                        "-Xmx64m",
                        "-Xms64m",
                        "-Xmn60m",
                        "-XX:TieredStopAtLevel=1"),
                Program.class);

        assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .isEqualTo("room");
    }
}
