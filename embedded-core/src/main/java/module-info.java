/**
 * A Redis Cluster inside the JVM, and what a test does to it.
 *
 * <p>{@link io.clusterjar} is where to begin. Packages that are not exported are nobody's to rely on: they change with
 * any version.
 */
@SuppressWarnings({"module", "requires-automatic"
}) // the friends below are compiled later; Agrona has a name, but no descriptor
module io.clusterjar.core {
    requires org.agrona;
    requires org.jctools.core.jdk11;
    requires static transitive org.jspecify;
    requires static org.snakeyaml.engine; // for who reads a nutcracker.yml

    uses io.clusterjar.persistence.BlobStoreProvider;

    exports io.clusterjar;
    exports io.clusterjar.check;
    exports io.clusterjar.simulation;
    exports io.clusterjar.simulation.client;
    exports io.clusterjar.simulation.plan;
    exports io.clusterjar.base to
            io.clusterjar.chronicle;
    exports io.clusterjar.persistence to
            io.clusterjar.chronicle;
    exports io.clusterjar.time to
            io.clusterjar.junit5,
            io.clusterjar.spring;
    exports io.clusterjar.integration to
            io.clusterjar.junit5,
            io.clusterjar.spring;
}
