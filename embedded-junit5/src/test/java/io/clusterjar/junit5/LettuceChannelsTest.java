package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisFuture;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.NettyCustomizer;
import io.netty.channel.Channel;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LettuceChannelsTest {
    /** A cluster connection resends the commands that a closed node connection holds, and a plain one cancels them. */
    @Test
    void shouldCompleteOnlyAfterLettuceHasRequeuedAWriteThatRacedWithTheClose() throws Exception {
        LettuceChannels channels = new LettuceChannels();
        CompletableFuture<Channel> first = new CompletableFuture<>();
        ClientResources resources = ClientResources.builder()
                .nettyCustomizer(new NettyCustomizer() {
                    @Override
                    public void afterChannelInitialized(Channel channel) {
                        channels.afterChannelInitialized(channel);
                        first.complete(channel);
                    }
                })
                .build();
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start();
                RedisClient client = RedisClient.create(resources, RedisURI.create("127.0.0.1", redis.port()))) {
            StatefulRedisConnection<String, String> connection = client.connect();
            CompletableFuture<Void> busy = new CompletableFuture<>();
            first.join().eventLoop().execute(busy::join);

            CompletableFuture<Void> closed = channels.close(port -> true).thenCompose(done -> connection.closeAsync());
            RedisFuture<String> write = connection.async().set("key", "value");
            busy.complete(null);

            assertThat(closed).succeedsWithin(Duration.ofMinutes(1));
            assertThat(write.toCompletableFuture()).failsWithin(Duration.ofMinutes(1));
            assertThat(write.toCompletableFuture()).isCancelled();
        } finally {
            resources.shutdown(0, 2, TimeUnit.SECONDS).get();
        }
    }
}
