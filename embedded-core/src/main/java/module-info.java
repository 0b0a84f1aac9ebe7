/**
 * An embedded Redis for tests, with fault injection and deterministic simulation.
 *
 * <p>Start with {@link io.clusterjar}. Packages that are not exported to all modules are internal and can change in any
 * version.
 */
@SuppressWarnings({"module", "requires-automatic"
}) // qualified exports name modules built later; Agrona is an automatic module
module io.clusterjar.core {
    requires org.agrona;
    requires org.jctools.core.jdk11;
    requires static transitive org.jspecify;
    requires static org.snakeyaml.engine; // only to read nutcracker.yml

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
    exports io.clusterjar.integration to
            io.clusterjar.junit5,
            io.clusterjar.spring;
}
