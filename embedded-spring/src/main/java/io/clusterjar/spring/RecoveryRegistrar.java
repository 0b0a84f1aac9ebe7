package io.clusterjar.spring;

import io.clusterjar.RedisDeployment;
import io.clusterjar.frameworks.ClientAddresses;
import io.clusterjar.frameworks.Reflected;
import io.clusterjar.frameworks.recovery.ClientRecovery;
import io.clusterjar.frameworks.recovery.RecoverableClient;
import io.clusterjar.frameworks.recovery.RedissonRecovery;
import java.lang.ref.WeakReference;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DestructionAwareBeanPostProcessor;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.PriorityOrdered;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.listener.RedisMessageListenerContainer;
import org.springframework.data.redis.stream.StreamMessageListenerContainer;
import org.springframework.data.redis.stream.Subscription;
import org.springframework.util.ReflectionUtils;

/**
 * Registers the singleton clients and listeners of a context for recovery between tests. Spring creates a
 * connection factory before its listeners, so it also recovers before them. Thread-safe.
 */
final class RecoveryRegistrar implements DestructionAwareBeanPostProcessor, PriorityOrdered {
    private static final boolean HAS_SPRING_DATA = OptionalTypes.has(ClientPostProcessor.FACTORY_TYPE);

    private final ConfigurableApplicationContext context;
    private final ClientRecovery recovery;
    private final RedisDeployment deployment;
    private final Map<Object, ClientRecovery.Registration> registrations =
            Collections.synchronizedMap(new IdentityHashMap<>());

    /** The beans and fields in which the application can keep a stream listener that replaces a failed one. */
    private final List<Supplier<@Nullable Object>> listenerOwners = new CopyOnWriteArrayList<>();

    RecoveryRegistrar(ConfigurableApplicationContext context, ClientRecovery recovery, RedisDeployment deployment) {
        this.context = context;
        this.recovery = recovery;
        this.deployment = deployment;
    }

    /** After Mockito has replaced a bean with its spy, and before AOP hides it behind a proxy. */
    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        ConfigurableListableBeanFactory beans = context.getBeanFactory();
        if (!beans.containsBeanDefinition(name)
                || !beans.getMergedBeanDefinition(name).isPrototype()) {
            register(bean, name);
            if (HAS_SPRING_DATA) {
                for (Field field : SpringData.listenerFieldsOf(bean)) {
                    if (field.getType() != Object.class) {
                        WeakReference<Object> owner = new WeakReference<>(bean); // A scope can discard the bean.
                        listenerOwners.add(() -> Optional.ofNullable(owner.get())
                                .map(it -> ReflectionUtils.getField(field, it))
                                .orElse(null));
                    }
                    Object value = ReflectionUtils.getField(field, bean);
                    if (value != null && SpringData.isContainer(value)) {
                        register(value, name);
                    }
                }
            }
        }
        return bean;
    }

    private void register(Object object, String name) {
        if (registrations.containsKey(object)) {
            return;
        }
        Object used = HAS_SPRING_DATA ? SpringData.clientUsedBy(object) : null;
        if (used != null) {
            register(used, name); // It need not be a bean.
        }
        RecoverableClient client = recoveryOf(object);
        if (client != null) {
            registrations.put(object, recovery.register("the bean '" + name + "'", client));
        }
    }

    private @Nullable RecoverableClient recoveryOf(Object object) {
        if (object.getClass().getName().equals(ClientPostProcessor.REDISSON)) {
            return ClientAddresses.of(object).stream().anyMatch(it -> it.belongsTo(deployment))
                    ? new RedissonRecovery(object, deployment)
                    : null;
        }
        return HAS_SPRING_DATA ? SpringData.recoveryOf(object, deployment, context, listenerOwners) : null;
    }

    @Override
    public boolean requiresDestruction(Object bean) {
        return registrations.containsKey(bean);
    }

    @Override
    public void postProcessBeforeDestruction(Object bean, String name) {
        ClientRecovery.Registration registration = registrations.remove(bean);
        if (registration != null) {
            registration.close();
        }
    }

    /** A separate class, because Spring Data is optional. It reads fields, because a mock would record a call. */
    private static final class SpringData {
        private static final List<Class<?>> LISTENER_TYPES =
                List.of(StreamMessageListenerContainer.class, RedisMessageListenerContainer.class, Subscription.class);

        static boolean isContainer(Object object) {
            return object instanceof StreamMessageListenerContainer || object instanceof RedisMessageListenerContainer;
        }

        /** Returns the fields that can hold a container or a subscription, which the bean may create itself. */
        static List<Field> listenerFieldsOf(Object bean) {
            List<Field> fields = new ArrayList<>();
            try {
                ReflectionUtils.doWithFields(
                        bean.getClass(),
                        fields::add,
                        field -> !Modifier.isStatic(field.getModifiers())
                                && LISTENER_TYPES.stream().anyMatch(field.getType()::isAssignableFrom)
                                && field.trySetAccessible());
            } catch (IllegalStateException _) {
                return fields; // A field has the type of an optional library that is absent.
            }
            return fields;
        }

        static @Nullable Object clientUsedBy(Object object) {
            if (Templates.typeOf(object) != null || object instanceof RedisMessageListenerContainer) {
                return new Reflected(object).field("connectionFactory").value();
            }
            Object held = ClientAddresses.unwrap(object);
            return held == object ? null : held;
        }

        static @Nullable RecoverableClient recoveryOf(
                Object object,
                RedisDeployment deployment,
                ConfigurableApplicationContext context,
                List<Supplier<@Nullable Object>> listenerOwners) {
            return switch (object) {
                case RedisConnectionFactory _ ->
                    ConnectionFactoryConfig.of(object) == null
                            ? null
                            : new ConnectionFactoryRecovery(object, deployment);
                case RedisMessageListenerContainer container ->
                    clientUsedBy(container) == null ? null : new MessageListenerRecovery(container, deployment);
                case StreamMessageListenerContainer<?, ?> _, Subscription _ -> {
                    listenerOwners.add(() -> object);
                    StreamListenerRecovery listeners = new StreamListenerRecovery(
                            object,
                            deployment,
                            context,
                            () -> listenerOwners.stream()
                                    .flatMap(owner -> StreamListenerTask.withSiblings(new Reflected(owner.get()))));
                    context.addApplicationListener(listeners);
                    yield listeners;
                }
                default -> null;
            };
        }
    }
}
