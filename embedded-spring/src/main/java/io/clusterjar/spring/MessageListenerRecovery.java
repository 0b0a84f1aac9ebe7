package io.clusterjar.spring;

import io.clusterjar.RedisDeployment;
import io.clusterjar.frameworks.Reflected;
import io.clusterjar.frameworks.recovery.Polling;
import io.clusterjar.frameworks.recovery.RecoverableClient;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.listener.RedisMessageListenerContainer;

/**
 * Recovers the subscriptions of a message listener container. Lettuce and Redisson restore them with their connections.
 * With Jedis, the container does so after its recovery interval. Restarting it in that interval would subscribe twice,
 * so this waits.
 */
final class MessageListenerRecovery implements RecoverableClient {
    private static final Duration CONFIRMATION_TIMEOUT = Duration.ofMillis(500);

    /** Longer than the default recovery interval. Another server may be down on purpose. */
    private static final Duration OTHER_ADDRESS_TIMEOUT = Duration.ofSeconds(6);

    private final RedisMessageListenerContainer container;
    private final Reflected fields;
    private final RedisDeployment deployment;
    private Reflected recordedConnection = new Reflected(null);

    MessageListenerRecovery(RedisMessageListenerContainer container, RedisDeployment deployment) {
        this.deployment = deployment;
        this.container = container;
        this.fields = new Reflected(container);
    }

    @Override
    public void recordSubscriptions() {
        Reflected subscriber = fields.field("subscriber");
        if (!subscriber.isNull()) {
            recordedConnection = subscriber.field("connection");
        }
    }

    @Override
    public void recover() {
        if (fields.field("started").as(AtomicBoolean.class).get()
                && !(topics("channelMapping").isEmpty()
                        && topics("patternMapping").isEmpty())) {
            String subscribed = "the container has subscribed again";
            if (ConnectionFactoryRecovery.hasOtherAddress(
                    fields.field("connectionFactory").as(Object.class), deployment)) {
                Polling.atMost(OTHER_ADDRESS_TIMEOUT, subscribed, this::isListening);
            } else {
                Polling.until(subscribed, this::isSubscribed);
                restoreRedissonConnection();
            }
        }
    }

    /**
     * When Redisson moves a subscription to a new master, the container discards its connection, although the messages
     * continue. It could then not unsubscribe, and would deliver each message twice after a restart of the context.
     */
    private void restoreRedissonConnection() {
        Reflected subscriber = fields.field("subscriber");
        if (recordedConnection.isA("RedissonConnection")
                && subscriber.field("connection").isNull()) {
            subscriber.set("connection", recordedConnection.value());
        }
    }

    private boolean isSubscribed() {
        if (!state().call("isListenerActivated").isTrue()) { // It has stopped retrying.
            container.stop();
            container.start();
        }
        return isListening();
    }

    private boolean isListening() {
        return state().call("isListening").isTrue() && (!usesJedis() || isConfirmed());
    }

    /** Reads the field, because a spy would record a call. */
    private Reflected state() {
        return fields.field("state").call("get");
    }

    private boolean usesJedis() {
        Object factory = fields.field("connectionFactory").as(Object.class);
        return new Reflected(Objects.requireNonNullElse(AopProxyUtils.getSingletonTarget(factory), factory))
                .isA("JedisConnectionFactory");
    }

    /** Repeats the subscriptions, because the container's thread may not have seen a disconnect yet. */
    private boolean isConfirmed() {
        Reflected subscriber = fields.field("subscriber");
        if (!(subscriber.field("connection").value() instanceof RedisConnection connection
                && connection.isSubscribed())) {
            return false;
        }
        List<byte[]> patterns = topics("patternMapping");
        List<byte[]> channels = topics("channelMapping");
        AtomicBoolean confirmed = new AtomicBoolean();
        String type =
                "org.springframework.data.redis.listener.SynchronizingMessageListener$SubscriptionSynchronization";
        subscriber.call("addSynchronization", subscriber.create(type, patterns, channels, (Runnable)
                () -> confirmed.set(true)));
        try {
            subscriber.call("subscribePattern", (Object) patterns.toArray(byte[][]::new));
            subscriber.call("subscribeChannel", (Object) channels.toArray(byte[][]::new));
        } catch (RuntimeException _) {
            return false; // The connection has failed. The container logs that, and opens another.
        }
        return Polling.atMost(CONFIRMATION_TIMEOUT, "the server confirms the subscriptions", confirmed::get);
    }

    private List<byte[]> topics(String mapping) {
        return fields.field(mapping).call("keySet").elements().stream()
                .map(topic -> topic.call("getArray").as(byte[].class))
                .toList();
    }
}
