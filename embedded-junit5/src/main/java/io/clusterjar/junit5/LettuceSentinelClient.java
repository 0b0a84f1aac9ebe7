package io.clusterjar.junit5;

import io.clusterjar.frameworks.MasterSuccessor;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.codec.RedisCodec;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.masterreplica.MasterReplica;
import io.lettuce.core.masterreplica.StatefulRedisMasterReplicaConnection;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.sentinel.api.StatefulRedisSentinelConnection;
import java.util.concurrent.CompletableFuture;

/**
 * The client behind an injected master/replica connection. Lettuce refreshes that topology five seconds after a
 * Sentinel event. A refresh while the master is down would drop it, and every command would fail until five seconds
 * after the failover. This client skips such a refresh; the next Sentinel event schedules another.
 */
final class LettuceSentinelClient extends RedisClient {
    private final RedisURI sentinels;
    private final MasterSuccessor successor;
    private volatile boolean connected;

    LettuceSentinelClient(ClientResources resources, RedisURI sentinels, MasterSuccessor successor) {
        super(resources, sentinels);
        this.sentinels = sentinels;
        this.successor = successor;
    }

    StatefulRedisMasterReplicaConnection<String, String> connectMasterReplica() {
        var connection = MasterReplica.connect(this, StringCodec.UTF8, sentinels);
        connected = true;
        return connection;
    }

    /** Begins a topology refresh. A skipped refresh never completes, because Lettuce would log a failed one. */
    @Override
    public <K, V> CompletableFuture<StatefulRedisSentinelConnection<K, V>> connectSentinelAsync(
            RedisCodec<K, V> codec, RedisURI uri) {
        return connected && !successor.isMasterUp()
                ? new CompletableFuture<>()
                : super.connectSentinelAsync(codec, uri);
    }
}
