package io.clusterjar.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.config.EdgeSettings;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.site.events.FormerMasterEvents;
import io.clusterjar.engine.util.NodeLog;
import io.clusterjar.runtime.disk.MemoryDisk;
import org.junit.jupiter.api.Test;

class DamagedFilesTest {
    private static final String AOF = "damaged-1.appendonlydir/appendonly.aof.1.base.rdb";

    private final MemoryDisk disk = new MemoryDisk("/node-1");

    private boolean deleteOneCopy(EdgeSettings settings) {
        ServerConfig config = new ServerConfig();
        config.edge(settings);
        disk.replace("appendonlydir/appendonly.aof.1.base.rdb", new byte[1]);
        disk.replace(FormerMasterEvents.SYNC_FILE, new byte[1]);
        DamagedFiles files = new DamagedFiles(disk, config);
        var _ = files.setAside("a wrong checksum");
        return files.deleteOneCopy(true, new NodeLog() {});
    }

    @Test
    void shouldDeleteTheDamagedCopyOfACentralServerThatSendsItsData() {
        assertThat(deleteOneCopy(new EdgeSettings.Machine(false, null, false))).isTrue();
        assertThat(disk.list()).doesNotContain(AOF);
    }

    @Test
    void shouldKeepTheDamagedFilesOfASite() {
        assertThat(deleteOneCopy(new EdgeSettings.Site(3, true, null))).isFalse();
        assertThat(disk.list()).contains(AOF);
    }
}
