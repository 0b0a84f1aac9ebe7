package io.clusterjar.agent.catalogue;

import redis.clients.jedis.UnifiedJedis;

/** Rule: a job deletes only idle sessions. The users take turns, and each session holds the time of its last use. */
final class IdleCleanup extends JobExample {
    private static final int USERS = 3;
    private static final int IDLE_MS = 1_500;

    IdleCleanup(long periodMs, Timing timing) {
        super(periodMs, timing);
    }

    @Override
    public void wrong(Service app, Request request) {
        app.jedis().set("session:" + request.round() % USERS, Long.toString(System.currentTimeMillis()));
    }

    @Override
    void runJob(Service app, boolean twin) {
        long idleSinceMs = System.currentTimeMillis() - IDLE_MS;
        for (int user = 0; user < USERS; user++) {
            String key = "session:" + user;
            String usedAt = app.jedis().get(key);
            if (usedAt != null && Long.parseLong(usedAt) < idleSinceMs) {
                String deleted = twin
                        ? Locks.release(app.jedis(), key, usedAt)
                        : app.jedis().getDel(key);
                if (Example.number(deleted) >= idleSinceMs) {
                    app.jedis().incr("logged-out");
                }
            }
        }
    }

    @Override
    public boolean holds(UnifiedJedis redis, Sql db, Round round) {
        return !redis.exists("logged-out");
    }
}
