package io.clusterjar.junit5;

import io.clusterjar.frameworks.Reflected;
import io.clusterjar.frameworks.recovery.RecoverableClient;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.exceptions.JedisException;

/** Reconnects an injected {@link Jedis}, which is one connection, with its login and database. */
record JedisConnectionRecovery(Jedis jedis, JedisClientConfig config) implements RecoverableClient {
    @Override
    public boolean needsRecovery() {
        return jedis.isBroken();
    }

    @Override
    public void recover() {
        Reflected connection = new Reflected(jedis.getConnection());
        Reflected socket = connection.field("socket");
        if (!jedis.isBroken() && jedis.isConnected()) {
            // Without a timeout, another thread is in a subscription or a blocking command.
            if (socket.call("getSoTimeout").as(Integer.class) == 0 || answers()) {
                return;
            }
        }
        socket.call("close"); // Unlike disconnect(), this writes nothing.
        connection.set("broken", false);
        connection.call("initializeFromClientConfig", config);
        if (jedis.getDB() != 0) {
            jedis.select(jedis.getDB());
        }
    }

    private boolean answers() {
        try {
            return "PONG".equals(jedis.ping());
        } catch (JedisException _) {
            return false;
        }
    }
}
