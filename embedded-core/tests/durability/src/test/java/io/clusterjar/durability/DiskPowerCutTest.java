package io.clusterjar.durability;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.testing.Namespace;
import io.clusterjar.testing.Poll;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shows that the power cuts of {@link ShortestExamplesTest} can lose data. */
@Tag("slow")
class DiskPowerCutTest {
    @Test
    void shouldKeepOnlyFsyncedDataWhenThePowerIsCut(@TempDir Path scratch) throws Exception {
        try (Namespace namespace = new Namespace(scratch)) {
            Disk disk = new Disk(namespace, scratch);
            Path root = namespace.resolve(disk.path());

            // A sync by any process of this system saves both files, so one attempt is not enough.
            Poll.until("a power cut loses a file", () -> {
                disk.replace();
                Files.writeString(root.resolve("fsynced"), "kept", CREATE_NEW, WRITE, SYNC);
                Files.writeString(root.resolve("cached"), "lost");
                disk.cutPower();

                assertThat(root.resolve("fsynced")).hasContent("kept");
                return Files.notExists(root.resolve("cached"));
            });
        }
    }
}
