package io.clusterjar.agent.catalogue;

import java.util.concurrent.TimeUnit;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.params.SetParams;

/** Rule: a running instance holds its lease once the faults are over. A renewal makes three attempts. */
final class RenewalGivesUp extends JobExample {
    private static final int LEASE_SECONDS = 30;

    private boolean renews = true;

    RenewalGivesUp(long periodMs, Timing timing) {
        super(periodMs, timing);
    }

    @Override
    public void wrong(Service app, Request request) {
        app.jedis().get("leader");
    }

    @Override
    void runJob(Service app, boolean twin) throws Exception {
        try {
            if (renews) {
                Retry.call(() ->
                        app.jedis().set("leader", "app-1", SetParams.setParams().ex(LEASE_SECONDS)));
            }
        } catch (JedisException e) {
            renews = twin;
        }
    }

    @Override
    public boolean holds(UnifiedJedis redis, Sql db, Round round) throws InterruptedException {
        if (round.number() > 0) {
            return true;
        }
        redis.del("leader");
        TimeUnit.SECONDS.sleep(LEASE_SECONDS);
        return redis.exists("leader");
    }
}
