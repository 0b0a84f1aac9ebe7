package io.clusterjar.frameworks.recovery;

import io.clusterjar.frameworks.Reflected;
import java.io.Closeable;
import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Recovers a pool of Jedis, or a client that has pools. Jedis does not test a connection when it borrows one, so this
 * discards the idle ones. It also reloads the slots or the master.
 */
public final class JedisRecovery implements RecoverableClient {
    private final Reflected client;

    /** @param client a {@code UnifiedJedis}, {@code JedisCluster}, {@code JedisSentinelPool} or other pool */
    public JedisRecovery(Object client) {
        this.client = new Reflected(client);
    }

    @Override
    public void recover() {
        Reflected source = source();
        if (isCluster(source)) {
            source.call("getNodes").elements().forEach(JedisRecovery::clear);
            source.call("renewSlotCache");
            return;
        }
        if (poolOf(source).call("isClosed").isTrue()) {
            return;
        }
        if (source.isA("SentineledConnectionProvider") || source.isA("JedisSentinelPool")) {
            restartSentinelListeners(source);
        }
        clear(poolOf(source));
    }

    /** Discards the idle connections of each pool whose next connection does not answer a PING. */
    public void clearBrokenPools() {
        Reflected source = source();
        for (Reflected pool : isCluster(source) ? source.call("getNodes").elements() : List.of(poolOf(source))) {
            if (pool.call("getNumIdle").as(Integer.class) > 0) {
                try (Closeable connection = pool.call("getResource").as(Closeable.class)) {
                    new Reflected(connection).call("ping");
                } catch (IOException | RuntimeException broken) {
                    clear(pool);
                }
            }
        }
    }

    private Reflected source() {
        return client.isA("Pool") ? client : client.field("provider");
    }

    private static boolean isCluster(Reflected source) {
        return source.isA("ClusterConnectionProvider");
    }

    private static Reflected poolOf(Reflected source) {
        return source.isA("Pool") ? source : source.field("pool");
    }

    private static void clear(Reflected pool) {
        pool.call("clear");
    }

    /** A listener sleeps for five seconds after a disconnect, and would miss a failover in the next test. */
    private static void restartSentinelListeners(Reflected source) {
        Reflected listeners = source.field("sentinelListeners", "masterListeners");
        List<Reflected> old = listeners.elements();
        Set<Object> sentinels = new LinkedHashSet<>();
        old.forEach(listener -> sentinels.add(addressOf(listener).as(Object.class)));
        Reflected master = source.isA("Pool")
                ? source.call("initSentinels", sentinels, old.getFirst().field("masterName"))
                : source.call("initSentinels", sentinels);
        for (Reflected listener : listeners.elements()) { // A listener ignores a shutdown that precedes its start.
            Polling.until(
                    "the Sentinel listeners have started",
                    listener.field("running").as(AtomicBoolean.class)::get);
        }
        for (Reflected listener : old) {
            listener.call("shutdown");
            listeners.as(Collection.class).remove(listener.value());
        }
        source.call("initMaster", master);
    }

    private static Reflected addressOf(Reflected listener) {
        return listener.hasField("node")
                ? listener.field("node")
                : listener.create("redis.clients.jedis.HostAndPort", listener.field("host"), listener.field("port"));
    }
}
