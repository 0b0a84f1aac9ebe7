package io.clusterjar.junit5;

import io.lettuce.core.resource.NettyCustomizer;
import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;

/**
 * The open channels of an injected Lettuce client. Lettuce resends unanswered commands only after a disconnect, which a
 * power loss, a pause or a partition does not cause. Closing the channel does. Thread-safe.
 */
final class LettuceChannels implements NettyCustomizer {
    private static final long CHECK_INTERVAL_MS = 50;

    private final Set<Channel> channels = ConcurrentHashMap.newKeySet();

    @Override
    public void afterChannelInitialized(Channel channel) {
        channels.add(channel);
        channel.closeFuture().addListener(_ -> channels.remove(channel));
    }

    /** Periodically closes the channels to the matching ports, until the executor shuts down. */
    @SuppressWarnings("FutureReturnValueIgnored")
    void closePeriodically(IntPredicate ports, ScheduledExecutorService executor) {
        executor.scheduleWithFixedDelay(
                () -> close(ports), CHECK_INTERVAL_MS, CHECK_INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    /** Closes the channels to the matching ports. Completes when Lettuce has requeued their commands. */
    CompletableFuture<Void> close(IntPredicate ports) {
        return CompletableFuture.allOf(channels.stream()
                .filter(channel ->
                        channel.remoteAddress() instanceof InetSocketAddress remote && ports.test(remote.getPort()))
                .map(LettuceChannels::disconnect)
                .toArray(CompletableFuture<?>[]::new));
    }

    /**
     * Waits for two passes through the event loop's queue. The first has the channelInactive event, and the writes that
     * were queued behind the close. Each of those fails, and Lettuce requeues its command in the second.
     */
    @SuppressWarnings("FutureReturnValueIgnored")
    private static CompletableFuture<Void> disconnect(Channel channel) {
        return CompletableFuture.runAsync(() -> channel.close(), channel.eventLoop())
                .thenRunAsync(() -> {}, channel.eventLoop())
                .thenRunAsync(() -> {}, channel.eventLoop());
    }
}
