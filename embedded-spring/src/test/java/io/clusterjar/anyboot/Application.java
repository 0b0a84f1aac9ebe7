package io.clusterjar.anyboot;

import io.clusterjar.spring.EmbeddedRedisCluster;
import io.clusterjar.spring.EmbeddedRedisSentinel;
import io.clusterjar.spring.EmbeddedRedisStandalone;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.BeanDefinitionCustomizer;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.DeferredImportSelector;
import org.springframework.context.annotation.Import;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.util.ClassUtils;

/** Builds an application with only the Redis auto-configuration, which starts much faster than a whole one. */
final class Application {
    static final boolean BOOT_4 = SpringBootVersion.getVersion().startsWith("4.");
    static final String PREFIX = "spring.data.redis.";

    private static final String PACKAGE = BOOT_4
            ? "org.springframework.boot.data.redis.autoconfigure."
            : "org.springframework.boot.autoconfigure.data.redis.";

    /** The password of the deployments, and their user with access to {@code cart:*}. */
    private static final String PASSWORD = "secret";

    private static final String SHOP = "user=shop on >p@ss+word ~cart:* &* +@all";

    enum Client {
        LETTUCE,
        JEDIS,
        REDISSON
    }

    @EmbeddedRedisStandalone(replicas = 1, password = PASSWORD, config = SHOP)
    static class Standalone {}

    @EmbeddedRedisSentinel(password = PASSWORD, config = SHOP)
    static class Sentinel {}

    @EmbeddedRedisCluster(masters = 1, password = PASSWORD, config = SHOP)
    static class Cluster {}

    @Import(RedisSelector.class)
    static class Redis {}

    @Import(RedissonSelector.class)
    static class Redisson {}

    private final List<Class<?>> sources = new ArrayList<>();
    private final List<String> properties = new ArrayList<>();
    private final List<Consumer<GenericApplicationContext>> initializers = new ArrayList<>();

    Application(Client client, Class<?>... configurations) {
        sources.addAll(List.of(configurations));
        sources.add(client == Client.REDISSON ? Redisson.class : Redis.class);
        redis("client-type", client == Client.JEDIS ? "jedis" : "lettuce");
        redis("lettuce.shutdown-timeout", "1ms");
    }

    /** Sets a property under Spring Boot's prefix for Redis. */
    Application redis(String name, Object value) {
        return property(PREFIX + name, value);
    }

    Application property(String name, Object value) {
        properties.add(name + "=" + value);
        return this;
    }

    <T> Application bean(String name, Class<T> type, Supplier<?> instance, BeanDefinitionCustomizer... customizers) {
        return with(context -> context.registerBean(name, type, () -> type.cast(instance.get()), customizers));
    }

    Application with(Consumer<GenericApplicationContext> initializer) {
        initializers.add(initializer);
        return this;
    }

    ConfigurableApplicationContext run() {
        return new SpringApplicationBuilder(sources.toArray(Class<?>[]::new))
                .properties(properties.toArray(String[]::new))
                .initializers(context -> initializers.forEach(it -> it.accept((GenericApplicationContext) context)))
                .run();
    }

    /** Returns a type of the Redis auto-configuration. */
    static Class<?> bootType(String name) {
        return ClassUtils.resolveClassName(PACKAGE + name, null);
    }

    /** Implements an interface. Getters return the given values, and other abstract methods pass on their argument. */
    static Object implement(Class<?> type, Map<String, Object> getters, Consumer<Object> callback) {
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> {
            if (method.getDeclaringClass() == Object.class) {
                return method.getName().equals("equals") ? self == arguments[0] : method.invoke(getters, arguments);
            } else if (getters.containsKey(method.getName())) {
                return getters.get(method.getName());
            } else if (method.isDefault()) {
                return InvocationHandler.invokeDefault(self, method, arguments);
            }
            callback.accept(arguments[0]);
            return null;
        });
    }

    static class RedisSelector implements DeferredImportSelector {
        @Override
        public String[] selectImports(AnnotationMetadata metadata) {
            String stem = PACKAGE + (BOOT_4 ? "DataRedis" : "Redis");
            return Stream.of(
                            "org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration",
                            stem + "AutoConfiguration",
                            stem + "ReactiveAutoConfiguration")
                    .toArray(String[]::new);
        }
    }

    static class RedissonSelector extends RedisSelector {
        @Override
        public String[] selectImports(AnnotationMetadata metadata) {
            String stem = "org.redisson.spring.starter.RedissonAutoConfiguration";
            String starter = stem + (BOOT_4 ? "V4" : "V2");
            return Stream.concat(Stream.of(starter), Stream.of(super.selectImports(metadata)))
                    .toArray(String[]::new);
        }
    }
}
