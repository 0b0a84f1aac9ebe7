package io.clusterjar.spring;

import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.Ordered;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Makes the client of Redisson's starter reconnect after a change of address. Loaded only if that is present. */
final class RedissonReconnect {
    private static final String HOOK_FIELD = "nettyHook";
    /** The attribute in which a channel has the commands that await a reply. */
    private static final String QUEUE = "COMMANDS_QUEUE";

    private RedissonReconnect() {}

    /** The application's own Netty hook stays in effect. */
    static void register(ConfigurableListableBeanFactory beans, Class<?> customizerType, AddressWatch watch) {
        StrandedChannels channels = new StrandedChannels(watch, RedissonReconnect::sentCommands);
        beans.registerSingleton(
                "clusterjarEdgeRedissonReconnect",
                Proxies.customizer(customizerType, Ordered.LOWEST_PRECEDENCE, config -> addHook(config, channels)));
    }

    private static void addHook(Object config, StrandedChannels channels) {
        DirectFieldAccessor fields = new DirectFieldAccessor(config);
        fields.setPropertyValue(
                HOOK_FIELD,
                Proxies.observing(
                        Objects.requireNonNull(fields.getPropertyType(HOOK_FIELD)),
                        Objects.requireNonNull(fields.getPropertyValue(HOOK_FIELD)),
                        "afterChannelInitialization",
                        channel -> channels.add((Channel) channel)));
    }

    /** Leaves out blocking commands, which Redisson resumes after every reconnect. */
    private static List<Consumer<String>> sentCommands(Channel channel) {
        List<Consumer<String>> sent = new ArrayList<>();
        if (AttributeKey.exists(QUEUE)
                && channel.attr(AttributeKey.valueOf(QUEUE)).get() instanceof Collection<?> all) {
            for (Object holder : all) {
                Object command = Objects.requireNonNull(call(holder, "getCommand"));
                if (!Boolean.TRUE.equals(call(command, "isBlockingCommand"))) {
                    sent.add(message -> ReflectionUtils.invokeMethod(
                            ClassUtils.getMethod(command.getClass(), "tryFailure", Throwable.class),
                            command,
                            new SocketException(message)));
                }
            }
        }
        return sent;
    }

    private static @Nullable Object call(Object target, String method) {
        return ReflectionUtils.invokeMethod(ClassUtils.getMethod(target.getClass(), method), target);
    }
}
