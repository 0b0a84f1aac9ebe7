package io.clusterjar.engine.persistence.aof;

import java.util.List;

/** Lists the files of an AOF that belongs to no node. */
public final class ManifestFiles {
    private ManifestFiles() {}

    /**
     * Returns the names of the base and the incremental files in load order.
     *
     * @param name the manifest's name in error messages
     * @throws CorruptAofException if the manifest is invalid
     */
    public static List<String> of(byte[] manifest, String name) {
        return AofManifest.parse(manifest, name).parts().stream()
                .map(AofManifest.Part::name)
                .toList();
    }
}
