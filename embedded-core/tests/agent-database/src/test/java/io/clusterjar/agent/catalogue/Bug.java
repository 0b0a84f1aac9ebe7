package io.clusterjar.agent.catalogue;

import io.clusterjar.agent.Instance;
import java.util.function.Supplier;

/** The rows of the catalogue: well-known bugs, which measure how much a simulation finds. */
@SuppressWarnings("ImmutableEnumChecker") // the suppliers are constructors
enum Bug {
    EXISTS_THEN_SET(Kind.RACE, Setup.JEDIS, ExistsThenSet::new, "`EXISTS`, then `SET`, after an SQL query"),
    COUNT_THEN_ADD(Kind.RACE, Setup.HTTP, CountThenAdd::new, "`SCARD`, then `SADD`, after an HTTP call"),
    GET_THEN_INCR(Kind.RACE, Setup.LETTUCE, GetThenIncr::new, "A rate limiter calls `GET`, then `INCR`"),
    LOST_UPDATE(Kind.RACE, Setup.JEDIS, LostUpdate::new, "`GET`, then `SET` in a `MULTI` without `WATCH`"),
    FILL_AFTER_EVICTION(
            Kind.RACE, Setup.JEDIS, FillAfterEviction::new, "A reader caches an old row after the eviction"),
    EVICT_BEFORE_COMMIT(Kind.RACE, Setup.JEDIS, EvictBeforeCommit::new, "A cache entry is evicted before the commit"),
    UNLOCK_BEFORE_COMMIT(Kind.RACE, Setup.JEDIS, UnlockBeforeCommit::new, "A lock is released before the commit"),
    PEEK_THEN_POP(Kind.RACE, Setup.JEDIS, PeekThenPop::new, "Workers read the head of a queue, and pop it later"),
    UNIQUE_BY_CACHE(Kind.RACE, Setup.JEDIS, UniqueByCache::new, "Only a Redis set keeps SQL rows unique"),
    DELETE_THEN_REBUILD(Kind.RACE, Setup.JEDIS, DeleteThenRebuild::new, "A list is rebuilt with `DEL`, then `RPUSH`"),
    WRITE_BEHIND_1S(
            Kind.JOB,
            Setup.LETTUCE,
            () -> new WriteBehind(1_000, JobExample.Timing.FIXED_DELAY),
            "A job calls `GET`, then `DEL`, every 1 s"),
    WRITE_BEHIND_5S(
            Kind.JOB,
            Setup.LETTUCE,
            () -> new WriteBehind(5_000, JobExample.Timing.FIXED_DELAY),
            "A job calls `GET`, then `DEL`, every 5 s"),
    WRITE_BEHIND_20S(
            Kind.JOB,
            Setup.LETTUCE,
            () -> new WriteBehind(20_000, JobExample.Timing.FIXED_RATE),
            "A job calls `GET`, then `DEL`, every 20 s"),
    IDLE_CLEANUP_2S(
            Kind.JOB,
            Setup.JEDIS,
            () -> new IdleCleanup(2_000, JobExample.Timing.FIXED_RATE),
            "A job deletes a session that was just used, every 2 s"),
    IDLE_CLEANUP_10S(
            Kind.JOB,
            Setup.JEDIS,
            () -> new IdleCleanup(10_000, JobExample.Timing.FIXED_DELAY),
            "A job deletes a session that was just used, every 10 s"),
    CACHE_REFRESH_3S(
            Kind.JOB,
            Setup.JEDIS,
            () -> new CacheRefresh(3_000, JobExample.Timing.FIXED_DELAY),
            "A job caches an old row, every 3 s"),
    CACHE_REFRESH_15S(
            Kind.JOB,
            Setup.JEDIS,
            () -> new CacheRefresh(15_000, JobExample.Timing.FIXED_RATE),
            "A job caches an old row, every 15 s"),
    READ_FROM_REPLICA(Kind.LAG, Setup.REPLICA, ReadFromReplica::new, "A request reads its write from a replica"),
    INCR_THEN_EXPIRE(Kind.FAULT, Setup.LETTUCE, IncrThenExpire::new, "`INCR`, then `EXPIRE`"),
    SETNX_THEN_EXPIRE(Kind.FAULT, Setup.JEDIS, SetnxThenExpire::new, "`SETNX`, then `EXPIRE`"),
    LEASE_WITHOUT_FENCING(
            Kind.FAULT, Setup.JEDIS, LeaseWithoutFencing::new, "A holder writes after its lease has expired"),
    FOREIGN_UNLOCK(Kind.FAULT, Setup.HTTP, ForeignUnlock::new, "A request releases another's lock"),
    DUAL_WRITE(Kind.FAULT, Setup.JEDIS, DualWrite::new, "An SQL update, then an eviction that can fail"),
    NO_TRANSACTION(Kind.FAULT, Setup.JEDIS, NoTransaction::new, "Two SQL updates without a transaction"),
    POP_BEFORE_PROCESSING(Kind.FAULT, Setup.JEDIS, PopBeforeProcessing::new, "A job is popped before it is processed"),
    RETRIED_INCREMENT(Kind.FAULT, Setup.JEDIS, RetriedIncrement::new, "`HINCRBY` is retried"),
    RETRIED_CHARGE(Kind.FAULT, Setup.HTTP, RetriedCharge::new, "An HTTP call is retried with a new idempotency key"),
    RETRIED_COMMIT(
            Kind.FAULT, Setup.JEDIS, RetriedCommit::new, "A transaction is retried after its commit reply is lost"),
    MARKER_BEFORE_EFFECT(
            Kind.FAULT, Setup.JEDIS, MarkerBeforeEffect::new, "An idempotency marker is set before the effect"),
    COUNTER_LOST_IN_FAILOVER(
            Kind.FAULT,
            Setup.SENTINEL,
            CounterLostInFailover::new,
            "A failover loses the `INCR` behind a unique number"),
    RARE_REFUND(Kind.FAULT, Setup.JEDIS, RareRefund::new, "Two writes without `MULTI`, in one request of twenty"),
    RENEWAL_GIVES_UP(
            Kind.FAULT,
            Setup.JEDIS,
            () -> new RenewalGivesUp(10_000, JobExample.Timing.FIXED_DELAY),
            "A lease is no longer renewed after three failed attempts");

    /** What a bug needs in order to show, with its workload and the number of seeds that must find it. */
    enum Kind {
        RACE(4, 20, 10),
        JOB(4, 60, 10),
        LAG(4, 20, 10),
        FAULT(1, 60, 30);

        final int clients;
        final int rounds;
        final int seeds;

        Kind(int clients, int rounds, int seeds) {
            this.clients = clients;
            this.rounds = rounds;
            this.seeds = seeds;
        }
    }

    /** The difference, if any, from a service with Jedis and standalone Redis. */
    enum Setup {
        JEDIS,
        LETTUCE,
        HTTP,
        REPLICA,
        SENTINEL
    }

    final Kind kind;
    final Setup setup;
    final Supplier<Example> example;
    final String description;

    Bug(Kind kind, Setup setup, Supplier<Example> example, String description) {
        this.kind = kind;
        this.setup = setup;
        this.example = example;
        this.description = description;
    }

    static Bug of(Instance instance) {
        return valueOf(instance.properties().get("bug"));
    }
}
