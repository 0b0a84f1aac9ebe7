package io.clusterjar.agent.catalogue;

import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.params.ZAddParams;

/** Rule: the cache has the last price. One client raises it and writes it through, and a job reloads it. */
final class CacheRefresh extends JobExample {
    CacheRefresh(long periodMs, Timing timing) {
        super(periodMs, timing);
    }

    @Override
    public void setUp(Sql db) throws Exception {
        Products.create(db);
    }

    @Override
    public void wrong(Service app, Request request) throws Exception {
        Double cached = app.jedis().zscore("prices", "book");
        if (request.client() == 0) {
            try (Sql db = new Sql()) {
                if (cached != null && cached.longValue() != Products.price(db, 0)) {
                    app.jedis().incr("old-prices");
                }
                Products.raisePrice(db, 0);
                app.jedis().zadd("prices", (double) Products.price(db, 0), "book");
            }
        }
    }

    @Override
    void runJob(Service app, boolean twin) throws Exception {
        try (Sql db = new Sql()) {
            app.jedis()
                    .zadd(
                            "prices",
                            (double) Products.price(db, 0),
                            "book",
                            twin ? new ZAddParams().gt() : new ZAddParams());
        }
    }

    @Override
    public boolean holds(UnifiedJedis redis, Sql db, Round round) {
        return !redis.exists("old-prices");
    }
}
