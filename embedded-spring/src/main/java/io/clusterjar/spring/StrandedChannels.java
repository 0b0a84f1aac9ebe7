package io.clusterjar.spring;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Closes a client's Netty channels whose local address is lost, so that the client reconnects. The commands that await
 * a reply fail, because the client would otherwise send them again. Thread-safe.
 */
final class StrandedChannels {
    private final Set<Channel> channels = ConcurrentHashMap.newKeySet();
    private final Function<Channel, List<Consumer<String>>> sentCommands;

    /**
     * Creates an instance without channels.
     *
     * @param sentCommands runs on the event loop, and returns for each unanswered command an action that fails it with
     *     a message
     */
    StrandedChannels(AddressWatch watch, Function<Channel, List<Consumer<String>>> sentCommands) {
        this.sentCommands = sentCommands;
        watch.addListener(this::onLost);
    }

    /** Watches a channel until it closes. */
    void add(Channel channel) {
        channels.add(channel);
        var _ = channel.closeFuture().addListener(_ -> channels.remove(channel));
    }

    private void onLost(Set<InetAddress> lost) {
        for (Channel channel : channels) {
            // Netty caches the address, which is the wildcard until the channel has connected.
            if (channel.isActive()
                    && channel.localAddress() instanceof InetSocketAddress local
                    && lost.contains(local.getAddress())) {
                channel.eventLoop().execute(() -> abort(channel, local.getAddress()));
            }
        }
    }

    private void abort(Channel channel, InetAddress lost) {
        if (!channel.isOpen()) {
            return;
        }
        String message = "Closed the connection to " + channel.remoteAddress() + ", because this machine has lost the"
                + " address " + lost.getHostAddress() + ". The command may or may not have been executed";
        List<Consumer<String>> sent = sentCommands.apply(channel);
        channel.config().setOption(ChannelOption.SO_LINGER, 0); // discards unsent bytes, in case the address returns
        var _ = channel.pipeline().firstContext().close(); // skips TLS, which would wait to send its alert
        sent.forEach(command -> command.accept(message)); // last, because their callbacks can send commands
    }
}
