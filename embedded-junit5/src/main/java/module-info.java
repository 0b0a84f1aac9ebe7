/**
 * A Redis Cluster for JUnit tests, by annotation or field, and for AssertJ.
 *
 * <p>{@link io.clusterjar.junit5} is where to begin. Clients and AssertJ are there when the user's own module requires
 * them; Jedis has no descriptor, so {@code org.slf4j} and {@code org.apache.commons.pool2}, which it needs, are to be
 * required beside it.
 */
@SuppressWarnings({"module", "requires-automatic", "requires-transitive-automatic"
}) // clients have names, but no descriptors
module io.clusterjar.junit5 {
    requires transitive io.clusterjar.core;
    requires transitive org.junit.jupiter.api;
    requires org.junit.platform.commons;
    requires static transitive org.assertj.core;
    requires static transitive redis.clients.jedis;
    requires static io.netty.common;
    requires static io.netty.transport;
    requires static lettuce.core;
    requires static org.apache.commons.pool2;
    requires static redisson;
    requires static transitive org.jspecify;

    exports io.clusterjar.assertj;
    exports io.clusterjar.junit5;

    opens io.clusterjar.junit5 to
            org.junit.platform.commons; // which makes what annotations name
}
