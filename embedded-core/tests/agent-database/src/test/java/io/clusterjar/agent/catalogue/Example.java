package io.clusterjar.agent.catalogue;

import redis.clients.jedis.UnifiedJedis;

/** A request handler with a bug, its correct twin, and the business rule that tells them apart. */
interface Example {
    /** One of the concurrent requests of a round, which all concern the same product, user or order. */
    record Request(int round, int client) {
        String id() {
            return round + "-" + client;
        }

        String key(String prefix) {
            return prefix + ":" + round;
        }
    }

    /** A finished round. It is acknowledged if one of its requests succeeded. */
    record Round(int number, boolean acknowledged) {
        String key(String prefix) {
            return prefix + ":" + number;
        }
    }

    /** Creates the tables. It is called again if a fault interrupts it. */
    default void setUp(Sql db) throws Exception {}

    void wrong(Service app, Request request) throws Exception;

    /** Keeps the rule. For the kinds RACE and FAULT, it also does if Redis loses acknowledged writes. */
    void correct(Service app, Request request) throws Exception;

    /** Checks the rule, after the faults and all requests have ended. */
    boolean holds(UnifiedJedis redis, Sql db, Round round) throws Exception;

    /** Returns how often a client sends a request that keeps failing. */
    default int deliveries() {
        return 1;
    }

    /** Parses a counter, which is 0 if its key is missing. */
    static long number(String value) {
        return value == null ? 0 : Long.parseLong(value);
    }
}
