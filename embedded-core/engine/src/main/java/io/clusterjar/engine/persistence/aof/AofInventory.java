package io.clusterjar.engine.persistence.aof;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.disk.Disk;
import java.util.List;

/** The AOF files in the directory of a node that is not running. It changes no file. */
public final class AofInventory {
    private final AofFiles files;
    private final List<String> names;
    private final String legacyFile;

    /**
     * Reads the manifest.
     *
     * @throws CorruptAofException if it is invalid
     */
    public AofInventory(Disk disk, ServerConfig config) {
        files = new AofFiles(disk, config);
        files.readManifest();
        names = disk.list(config.aofPrefix());
        legacyFile = config.text(ConfigKey.APPENDFILENAME);
    }

    /** Returns true if the node would load an AOF, and not create one. */
    public boolean exists() {
        return !files.manifest().parts().isEmpty() || names.contains(legacyFile);
    }

    /** Returns true if there is an incremental file, listed or not. A new node writes its manifest before the first. */
    public boolean hasIncrement() {
        String prefix = files.fileOf(new AofManifest.Part(legacyFile + ".", 0));
        return names.stream().anyMatch(name -> name.startsWith(prefix) && name.endsWith(AofManifest.INCREMENT));
    }

    public String manifestPath() {
        return files.disk().path() + "/" + files.manifestName();
    }
}
