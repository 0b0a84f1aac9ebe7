/**
 * JUnit and AssertJ support for clusterjar. Start with {@link io.clusterjar.junit5}.
 *
 * <p>Your module must require AssertJ and the client libraries that it uses. Jedis has no module descriptor, so also
 * require its dependencies {@code org.slf4j} and {@code org.apache.commons.pool2}.
 */
@SuppressWarnings({"module", "requires-automatic", "requires-transitive-automatic"
}) // The clients are automatic modules.
module io.clusterjar.junit5 {
    requires transitive io.clusterjar.core;
    requires transitive org.junit.jupiter.api;
    requires io.clusterjar.engine; // only for the text form of durations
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
    exports io.clusterjar.junit5.internal to
            io.clusterjar.agent;

    opens io.clusterjar.junit5 to
            org.junit.platform.commons; // JUnit instantiates the classes named in annotations.
}
