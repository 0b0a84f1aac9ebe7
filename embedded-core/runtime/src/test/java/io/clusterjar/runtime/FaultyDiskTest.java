package io.clusterjar.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.disk.EarlierDiskException;
import io.clusterjar.runtime.disk.FaultyDisk;
import io.clusterjar.runtime.disk.MemoryDisk;
import org.junit.jupiter.api.Test;

class FaultyDiskTest {
    private final FaultyDisk disk = new FaultyDisk(new MemoryDisk("/data"));

    @Test
    void shouldExplainOnlyExitsThatTheInjectedErrorCaused() {
        Throwable injected = failOnce();

        assertThat(disk.explains(injected)).isTrue();
        assertThat(disk.explains(EarlierDiskException.exit("Cannot write"))).isTrue();
        assertThat(disk.explains(Disk.failure("rename a: No such file or directory")))
                .isFalse();
    }

    @Test
    void shouldNotExplainTheExitOfALaterProcess() {
        Throwable exit = EarlierDiskException.exit("Cannot write");
        failOnce();

        disk.detach();
        assertThat(disk.explains(exit)).isTrue();

        disk.attach(new FaultyDisk.Owner() {});
        assertThat(disk.explains(exit)).isFalse();
    }

    private Throwable failOnce() {
        disk.setFull(true);
        Throwable injected = catchThrowable(() -> disk.replace("a", new byte[1]));
        disk.setFull(false);
        return injected;
    }
}
