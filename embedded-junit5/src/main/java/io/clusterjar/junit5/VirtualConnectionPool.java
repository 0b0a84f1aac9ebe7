package io.clusterjar.junit5;

import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.commons.pool2.impl.GenericObjectPoolConfig;
import redis.clients.jedis.Connection;
import redis.clients.jedis.ConnectionFactory;
import redis.clients.jedis.ConnectionPool;

/** A pool with the default limits of Jedis, for which threads wait in virtual time. */
final class VirtualConnectionPool extends ConnectionPool {
    private final Consumer<BooleanSupplier> await;

    /** The threads that are opening a connection, which the pool does not count yet. */
    private int connecting;

    /** Creates a pool. {@code await} blocks the calling thread until a condition holds. */
    VirtualConnectionPool(ConnectionFactory factory, int maxIdle, Consumer<BooleanSupplier> await) {
        super(factory, limits(maxIdle));
        this.await = await;
    }

    private static GenericObjectPoolConfig<Connection> limits(int maxIdle) {
        GenericObjectPoolConfig<Connection> limits = new GenericObjectPoolConfig<>();
        limits.setJmxEnabled(false);
        limits.setMaxTotal(-1); // the superclass would wait in real time
        limits.setMaxIdle(maxIdle);
        limits.setBlockWhenExhausted(false);
        return limits;
    }

    @Override
    public Connection getResource() {
        while (!hasRoom()) {
            await.accept(this::hasRoom);
        }
        connecting++;
        try {
            return super.getResource();
        } finally {
            connecting--;
        }
    }

    private boolean hasRoom() {
        return getNumActive() + connecting < GenericObjectPoolConfig.DEFAULT_MAX_TOTAL || isClosed();
    }
}
