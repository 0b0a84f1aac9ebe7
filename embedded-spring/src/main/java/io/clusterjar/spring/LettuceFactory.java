package io.clusterjar.spring;

import io.clusterjar.frameworks.Reflected;
import io.lettuce.core.AbstractRedisClient;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

/**
 * A running Lettuce connection factory of the application. It is read from fields, because a spy would record a call.
 *
 * @param bean the name of the factory, or of its template if the factory is not a singleton bean
 * @param servers its {@code RedisConfiguration}, or null for the default server
 */
record LettuceFactory(
        String bean,
        AbstractRedisClient client,
        LettuceClientConfiguration settings,
        @Nullable Object servers) {
    /** Returns the factories of a context and its ancestors. Creates no bean and no connection. */
    static List<LettuceFactory> allIn(ApplicationContext context) {
        Map<String, Object> singletons = singletonsOf(context);
        List<LettuceFactory> factories = new ArrayList<>();
        singletons.forEach((name, bean) -> add(name, bean, factories));
        singletons.forEach((name, bean) -> {
            if (Templates.typeOf(bean) != null) {
                add(name, new Reflected(bean).field("connectionFactory").value(), factories);
            }
        });
        return factories;
    }

    private static Map<String, Object> singletonsOf(ApplicationContext context) {
        Map<String, Object> singletons = new LinkedHashMap<>();
        BeanFactory next = context instanceof ConfigurableApplicationContext own ? own.getBeanFactory() : null;
        while (next instanceof ConfigurableListableBeanFactory beans) {
            for (String name : beans.getSingletonNames()) {
                // Excludes beans in creation, for which Spring would create an early reference.
                Object bean = beans.containsSingleton(name) ? beans.getSingleton(name) : null;
                if (bean != null) {
                    singletons.putIfAbsent(name, bean);
                }
            }
            next = beans.getParentBeanFactory();
        }
        return singletons;
    }

    private static void add(String name, @Nullable Object bean, List<LettuceFactory> factories) {
        Object target = bean == null ? null : Objects.requireNonNullElse(AopProxyUtils.getSingletonTarget(bean), bean);
        Reflected factory = new Reflected(target);
        // A mock or a stopped factory has no client.
        if (target instanceof LettuceConnectionFactory
                && factory.field("client").value() instanceof AbstractRedisClient client
                && factories.stream().noneMatch(it -> it.client.equals(client))) {
            factories.add(new LettuceFactory(
                    name,
                    client,
                    factory.field("clientConfiguration").as(LettuceClientConfiguration.class),
                    factory.field("configuration").value()));
        }
    }
}
