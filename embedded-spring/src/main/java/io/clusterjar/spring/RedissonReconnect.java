package io.clusterjar.spring;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.redisson.client.NettyHook;
import org.redisson.client.handler.CommandsQueue;
import org.redisson.client.protocol.QueueCommand;
import org.redisson.client.protocol.QueueCommandHolder;
import org.redisson.config.Config;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.Ordered;

/** Makes the client of Redisson's starter reconnect after a change of address. Loaded only if that is present. */
final class RedissonReconnect implements NettyHook {
    private final NettyHook application;
    private final StrandedChannels channels;

    private RedissonReconnect(NettyHook application, StrandedChannels channels) {
        this.application = application;
        this.channels = channels;
    }

    /** The application's own Netty hook stays in effect. */
    static void register(ConfigurableListableBeanFactory beans, Class<?> customizerType, AddressWatch watch) {
        StrandedChannels channels = new StrandedChannels(watch, RedissonReconnect::sentCommands);
        beans.registerSingleton(
                "clusterjarEdgeRedissonReconnect",
                Proxies.customizer(
                        customizerType, Ordered.LOWEST_PRECEDENCE, config -> addHook((Config) config, channels)));
    }

    private static void addHook(Config config, StrandedChannels channels) {
        config.setNettyHook(new RedissonReconnect(config.getNettyHook(), channels));
    }

    /** Leaves out blocking commands, which Redisson resumes after every reconnect. */
    private static List<Consumer<String>> sentCommands(Channel channel) {
        List<Consumer<String>> sent = new ArrayList<>();
        Deque<QueueCommandHolder> unanswered =
                channel.attr(CommandsQueue.COMMANDS_QUEUE).get();
        if (unanswered != null) {
            for (QueueCommandHolder holder : unanswered) {
                QueueCommand command = holder.getCommand();
                if (!command.isBlockingCommand()) {
                    sent.add(message -> command.tryFailure(new SocketException(message)));
                }
            }
        }
        return sent;
    }

    @Override
    public void afterBoostrapInitialization(Bootstrap bootstrap) {
        application.afterBoostrapInitialization(bootstrap);
    }

    @Override
    public void afterChannelInitialization(Channel channel) {
        application.afterChannelInitialization(channel);
        channels.add(channel);
    }
}
