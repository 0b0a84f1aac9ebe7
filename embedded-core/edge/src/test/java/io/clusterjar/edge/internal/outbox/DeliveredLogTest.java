package io.clusterjar.edge.internal.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.disk.Volume;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeliveredLogTest {
    private static final long MIB = 1 << 20;
    private static final int EVENT_BYTES = 256 * 1024;

    private static Disk diskWith(Volume volume) {
        Disk disk = MemoryLogs.newDisk();
        return (Disk) Proxy.newProxyInstance(
                Disk.class.getClassLoader(),
                new Class<?>[] {Disk.class},
                (proxy, method, args) -> method.getName().equals("volume") ? volume : method.invoke(disk, args));
    }

    @ParameterizedTest
    @CsvSource({"256, 8, 8", "255, 8, 4", "64, 3, 3", "63, 3, 0"})
    void shouldGiveWayAsTheDiskFills(long freeMib, int added, int kept) throws IOException {
        try (DeliveredLog log = MemoryLogs.on(diskWith(new Volume(freeMib * MIB, 4096 * MIB)), () -> 0)) {
            for (int n = 1; n <= added; n++) {
                Event event = new Event(n + "-0", List.of(new byte[0], new byte[EVENT_BYTES]));
                log.add(List.of(new DeliveredBatch("a", n - 1, Cursor.at(n - 1).after(event), List.of(event))));
            }

            log.makeRoom(0, 0);

            List<Long> counts = new ArrayList<>();
            log.read(batch -> counts.add(batch.end().count()));
            assertThat(counts)
                    .isEqualTo(LongStream.rangeClosed(added - kept + 1, added)
                            .boxed()
                            .toList());
        }
    }
}
