package io.clusterjar.agent.catalogue;

import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.UnifiedJedis;

/** Rule: a user who has logged in has a session. Reads go to a replica. */
final class ReadFromReplica implements Example {
    @Override
    public void wrong(Service app, Request request) {
        app.jedis().set("session:" + request.id(), "user");
        requireSession(app, request);
    }

    @Override
    public void correct(Service app, Request request) {
        try (AbstractPipeline oneConnection = app.jedis().pipelined()) {
            oneConnection.set("session:" + request.id(), "user");
            oneConnection.waitReplicas("session:" + request.id(), 1, 1_000);
        }
        requireSession(app, request);
    }

    private static void requireSession(Service app, Request request) {
        if (!app.replica().exists("session:" + request.id())) {
            app.jedis().incr(request.key("rejected"));
        }
    }

    @Override
    public boolean holds(UnifiedJedis redis, Sql db, Round round) {
        return !redis.exists(round.key("rejected"));
    }
}
