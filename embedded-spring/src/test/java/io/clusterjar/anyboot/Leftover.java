package io.clusterjar.anyboot;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.Plane;
import io.clusterjar.RedisDeployment;
import io.clusterjar.RequestPattern;
import io.clusterjar.ServerNode;
import java.time.Duration;
import java.util.List;

/** What a test does to its deployment, and does not undo. */
enum Leftover {
    NOTHING,
    CRASH,
    POWER_LOSS,
    PAUSE,
    PARTITION,
    RESTART,
    EVERYTHING_DOWN,
    EVERYTHING_WITHOUT_POWER,
    CONNECTIONS_RESET,
    CONNECTIONS_DROPPED_WHEN_IDLE,
    CLIENT_KILL,
    DELAYED_REQUESTS,
    DELAYED_POLLS,
    CLIENT_PAUSE,
    PLANNED_CHANGE;

    /** The faults that withhold replies, and keep the connections open. */
    static final List<Leftover> SILENT = List.of(PAUSE, PARTITION, DELAYED_POLLS, CLIENT_PAUSE);

    /** Applies this to the master of a key, or to all servers. Waits for the failover if the master is lost. */
    void applyTo(RedisDeployment redis, String key, boolean awaitsFailover) {
        String selector = redis instanceof EmbeddedSentinel ? "mymaster" : key;
        ClusterNode master = redis.findMasterOf(selector).orElseThrow();
        switch (this) {
            case NOTHING -> {}
            case CRASH -> master.crash();
            case POWER_LOSS -> master.crash(CrashMode.POWER_LOSS);
            case PAUSE -> master.pause();
            case PARTITION -> redis.network().isolate(master);
            case RESTART -> master.crash().close();
            case EVERYTHING_DOWN -> redis.servers().forEach(ServerNode::crash);
            case EVERYTHING_WITHOUT_POWER -> redis.servers().forEach(server -> server.crash(CrashMode.POWER_LOSS));
            case CONNECTIONS_RESET -> redis.network().allLinks().reset();
            case CONNECTIONS_DROPPED_WHEN_IDLE -> {
                redis.network().allLinks().on(Plane.CLIENT).dropIdle(Duration.ofSeconds(20));
                redis.clock().advance(Duration.ofSeconds(30));
            }
            case CLIENT_KILL -> {
                master.execute("CLIENT", "KILL", "TYPE", "normal");
                master.execute("CLIENT", "KILL", "TYPE", "pubsub");
            }
            case DELAYED_REQUESTS -> redis.when(RequestPattern.command("GET")).delay(Duration.ofMinutes(5));
            case DELAYED_POLLS ->
                List.of("BRPOP", "XREADGROUP", "SET")
                        .forEach(
                                name -> redis.when(RequestPattern.command(name)).delay(Duration.ofMinutes(5)));
            case CLIENT_PAUSE -> master.execute("CLIENT", "PAUSE", "300000");
            case PLANNED_CHANGE -> moveAway(redis, key, master);
        }
        if (awaitsFailover
                && List.of(CRASH, POWER_LOSS, PAUSE, PARTITION).contains(this)
                && !redis.replicas().isEmpty()) {
            redis.await().fastForward().masterOf(selector).isNot(master);
        }
    }

    private static void moveAway(RedisDeployment redis, String key, ClusterNode master) {
        switch (redis) {
            case EmbeddedCluster cluster ->
                cluster.reshard(key)
                        .to(cluster.masters().stream()
                                .filter(other -> !other.equals(master))
                                .findFirst()
                                .orElseThrow());
            case EmbeddedSentinel sentinels -> {
                redis.await()
                        .fastForward()
                        .untilAsserted(() -> sentinels.sentinel(0).execute("SENTINEL", "FAILOVER", "mymaster"));
                redis.await().fastForward().masterOf("mymaster").isNot(master);
            }
            case EmbeddedRedis server -> {
                if (server.hasManagedFailover()) {
                    server.failover();
                }
            }
        }
    }
}
