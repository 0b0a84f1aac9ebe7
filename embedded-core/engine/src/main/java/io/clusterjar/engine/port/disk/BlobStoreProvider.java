package io.clusterjar.engine.port.disk;

/** Service interface for {@link BlobStore} implementations, loaded with {@link java.util.ServiceLoader}. */
public interface BlobStoreProvider {
    /**
     * Checks the prerequisites and returns the opener for one node's store. No file is opened yet.
     *
     * @param directory a directory for the exclusive use of the store; it need not exist
     * @param entries the expected number of values
     * @param averageBytes their expected average length
     * @throws IllegalStateException if the JVM is not configured correctly; the message explains the fix
     */
    BlobStore.Opener opener(String directory, long entries, int averageBytes);
}
