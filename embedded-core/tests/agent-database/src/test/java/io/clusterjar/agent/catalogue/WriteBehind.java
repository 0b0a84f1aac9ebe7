package io.clusterjar.agent.catalogue;

import redis.clients.jedis.UnifiedJedis;

/** Rule: every view is counted. A job moves the count from Redis to the database. */
final class WriteBehind extends JobExample {
    WriteBehind(long periodMs, Timing timing) {
        super(periodMs, timing);
    }

    @Override
    public void setUp(Sql db) throws Exception {
        db.createTable("page (views int) as select 0");
    }

    @Override
    public void wrong(Service app, Request request) {
        app.lettuce().incr("views");
    }

    @Override
    void runJob(Service app, boolean twin) throws Exception {
        String views = twin ? app.lettuce().getdel("views") : app.lettuce().get("views");
        if (!twin) {
            app.lettuce().del("views");
        }
        try (Sql db = new Sql()) {
            db.update("update page set views = views + ?", Example.number(views));
        }
    }

    @Override
    public boolean holds(UnifiedJedis redis, Sql db, Round round) throws Exception {
        return db.number("select views from page") + Example.number(redis.get("views"))
                == (long) Bug.Kind.JOB.clients * Bug.Kind.JOB.rounds;
    }
}
