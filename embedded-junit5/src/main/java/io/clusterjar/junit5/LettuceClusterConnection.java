package io.clusterjar.junit5;

import io.lettuce.core.RedisChannelWriter;
import io.lettuce.core.RedisException;
import io.lettuce.core.cluster.ClusterPushHandler;
import io.lettuce.core.cluster.StatefulRedisClusterConnectionImpl;
import io.lettuce.core.codec.RedisCodec;
import io.lettuce.core.json.JsonParser;
import io.lettuce.core.protocol.CommandWrapper;
import io.lettuce.core.protocol.RedisCommand;
import java.time.Duration;
import java.util.Collection;
import java.util.function.Supplier;

/**
 * A connection of an injected Lettuce cluster client. When a node leaves the topology, Lettuce closes its connection
 * and resends only the queued commands. It fails those in flight, and those that it routes at that moment. This class
 * resends them too.
 */
final class LettuceClusterConnection<K, V> extends StatefulRedisClusterConnectionImpl<K, V> {
    private static final int MAX_RESENDS = 5;

    LettuceClusterConnection(
            RedisChannelWriter writer,
            ClusterPushHandler pushHandler,
            RedisCodec<K, V> codec,
            Duration timeout,
            Supplier<JsonParser> parser) {
        super(writer, pushHandler, codec, timeout, parser);
    }

    @Override
    public <T> RedisCommand<K, V, T> dispatch(RedisCommand<K, V, T> command) {
        return super.dispatch(new Resent<>(command));
    }

    @Override
    public Collection<RedisCommand<K, V, ?>> dispatch(Collection<? extends RedisCommand<K, V, ?>> commands) {
        return super.dispatch(commands.stream()
                .<RedisCommand<K, V, ?>>map(command -> new Resent<>(command))
                .toList());
    }

    /** Lettuce has no exception type for this. Without {@code autoReconnect}, it sends a command at most once. */
    private boolean isClosedNodeConnection(Throwable failure) {
        return failure.getClass() == RedisException.class
                && ("Connection closed".equals(failure.getMessage())
                        || "Connection is closed".equals(failure.getMessage()))
                && !isClosed()
                && getOptions().isAutoReconnect();
    }

    private final class Resent<T> extends CommandWrapper<K, V, T> {
        private int resends;

        Resent(RedisCommand<K, V, T> command) {
            super(command);
        }

        @Override
        public boolean completeExceptionally(Throwable failure) {
            if (isDone() || resends == MAX_RESENDS || !isClosedNodeConnection(failure)) {
                return super.completeExceptionally(failure);
            }
            resends++;
            if (getOutput() != null) {
                getOutput().setError((String) null);
            }
            setPartitions(getPartitions()); // Clears the cache of routes, which can hold the closed connection.
            getChannelWriter().write(this);
            return false;
        }
    }
}
