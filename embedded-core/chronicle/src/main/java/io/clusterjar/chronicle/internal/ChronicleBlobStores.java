package io.clusterjar.chronicle.internal;

import io.clusterjar.engine.port.disk.BlobStore;
import io.clusterjar.engine.port.disk.BlobStoreProvider;
import java.nio.file.Path;
import net.openhft.chronicle.core.io.BackgroundResourceReleaser;
import org.jspecify.annotations.Nullable;

/**
 * Service provider that stores off-heap values in Chronicle Map, after checking the JDK and its flags. Applications
 * use {@code io.clusterjar.ChronicleStorage} instead of this class. Thread-safe.
 *
 * @since 0.1.0
 */
public final class ChronicleBlobStores implements BlobStoreProvider {
    private static final String MAP = "net.openhft.chronicle.map.ChronicleMap";
    /** Disables the usage analytics of the Chronicle libraries. Must be set before they initialise. */
    private static final String NO_ANALYTICS = "chronicle.analytics.disable";

    /** Creates the provider. Called by {@link java.util.ServiceLoader}. */
    public ChronicleBlobStores() {}

    @Override
    public BlobStore.Opener opener(String directory, long entries, int averageBytes) {
        JvmFlags.checkJdk();
        JvmFlags.check(moduleOfMap(), !PreparedClass.define());
        System.setProperty(NO_ANALYTICS, "true");
        BackgroundResourceReleaser.releasePendingResources(); // this class cannot initialize during JVM shutdown
        return new Opener(Path.of(directory), MapSize.of(entries, averageBytes));
    }

    /** Returns the module of Chronicle Map without initialising any of its classes. */
    private static Module moduleOfMap() {
        try {
            return Class.forName(MAP, false, ChronicleBlobStores.class.getClassLoader())
                    .getModule();
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("net.openhft:chronicle-map is not on the class path", e);
        }
    }

    /** Opens the store of one node. When the node restarts, the files of its previous run are closed first. */
    private static final class Opener implements BlobStore.Opener {
        private final Path directory;
        private final MapSize size;
        private @Nullable ChronicleMapStore open;

        Opener(Path directory, MapSize size) {
            this.directory = directory;
            this.size = size;
        }

        @Override
        public BlobStore open(boolean cleanShutdown) {
            close();
            ChronicleMapStore opened = ChronicleMapStore.open(directory, size, cleanShutdown);
            open = opened;
            return opened;
        }

        @Override
        public BlobStore create() {
            close();
            ChronicleMapStore created = ChronicleMapStore.create(directory, size);
            open = created;
            return created;
        }

        @Override
        public void close() {
            if (open != null) {
                open.release();
                open = null;
            }
        }
    }
}
