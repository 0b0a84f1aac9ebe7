package io.clusterjar.spring;

import io.lettuce.core.RedisException;
import io.lettuce.core.protocol.CommandHandler;
import io.lettuce.core.protocol.RedisCommand;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.Delay;
import io.lettuce.core.resource.NettyCustomizer;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.Ordered;

/** Makes the auto-configured Lettuce client reconnect after a change of address. Loaded only if Lettuce is present. */
final class LettuceReconnect implements NettyCustomizer {
    /** Lettuce's own limit is 30 seconds, which a longer time without any address reaches. */
    private static final Duration MAX_DELAY = Duration.ofSeconds(5);

    private final NettyCustomizer application;
    private final StrandedChannels channels;

    private LettuceReconnect(NettyCustomizer application, StrandedChannels channels) {
        this.application = application;
        this.channels = channels;
    }

    /** The application's customizers can replace the delay, and their Netty customizer stays in effect. */
    static void register(ConfigurableListableBeanFactory beans, AddressWatch watch) {
        Class<?> type = BootTypes.named("ClientResourcesBuilderCustomizer");
        if (type == null) {
            return;
        }
        StrandedChannels channels = new StrandedChannels(watch, LettuceReconnect::takeSentCommands);
        beans.registerSingleton(
                "clusterjarEdgeFirstLettuceCustomizer", Proxies.firstCustomizer(type, LettuceReconnect::limitDelay));
        beans.registerSingleton(
                "clusterjarEdgeLastLettuceCustomizer",
                Proxies.customizer(type, Ordered.LOWEST_PRECEDENCE, builder -> watchChannels(builder, channels)));
    }

    private static void limitDelay(Object builder) {
        ((ClientResources.Builder) builder)
                .reconnectDelay(Delay.exponential(Duration.ZERO, MAX_DELAY, 2, TimeUnit.MILLISECONDS));
    }

    private static void watchChannels(Object builder, StrandedChannels channels) {
        Object present = new DirectFieldAccessor(builder).getPropertyValue("nettyCustomizer"); // it has no getter
        ((ClientResources.Builder) builder)
                .nettyCustomizer(new LettuceReconnect((NettyCustomizer) Objects.requireNonNull(present), channels));
    }

    private static List<Consumer<String>> takeSentCommands(Channel channel) {
        List<Consumer<String>> sent = new ArrayList<>();
        CommandHandler handler = channel.pipeline().get(CommandHandler.class);
        if (handler != null) {
            for (RedisCommand<?, ?, ?> command : handler.getStack()) {
                sent.add(message -> command.completeExceptionally(new RedisException(message)));
            }
            handler.getStack().clear();
        }
        return sent;
    }

    @Override
    public void afterBootstrapInitialized(Bootstrap bootstrap) {
        application.afterBootstrapInitialized(bootstrap);
    }

    @Override
    public void afterChannelInitialized(Channel channel) {
        application.afterChannelInitialized(channel);
        channels.add(channel);
    }
}
