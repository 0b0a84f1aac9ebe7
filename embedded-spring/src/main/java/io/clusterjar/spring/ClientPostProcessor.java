package io.clusterjar.spring;

import io.clusterjar.RedisDeployment;
import io.clusterjar.frameworks.ClientAddresses;
import io.clusterjar.frameworks.SeedAddress;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.PriorityOrdered;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Redirects the auto-configured connection factory to the deployment, and fails the context if the main connection
 * factory, template or Redisson client uses another server, or if a client of the deployment is too old. Connection
 * factories are handled before they connect.
 */
final class ClientPostProcessor implements BeanPostProcessor, PriorityOrdered {
    static final String FACTORY_TYPE = "org.springframework.data.redis.connection.RedisConnectionFactory";

    /** The property that lists the client beans which may use another server. */
    private static final String EXTERNAL_CLIENTS = "clusterjar.external-clients";

    static final String REDISSON = "org.redisson.Redisson";

    private final @Nullable Class<?> propertiesType = BootTypes.properties();
    private final @Nullable Class<?> factoryType = OptionalTypes.find(FACTORY_TYPE);
    private final @Nullable Class<?> redissonType = OptionalTypes.find("org.redisson.api.RedissonClient");

    private final ConfigurableListableBeanFactory beans;
    private final Environment environment;
    private final Supplier<RedisDeployment> deployment;
    private final MainClients mainClients;
    private final Templates templates;

    ClientPostProcessor(
            ConfigurableListableBeanFactory beans, Environment environment, Supplier<RedisDeployment> deployment) {
        this.beans = beans;
        this.environment = environment;
        this.deployment = deployment;
        mainClients = new MainClients(beans);
        templates = new Templates(beans);
    }

    /** After {@code @ConfigurationProperties} are bound, but in time for beans that other post-processors need. */
    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE;
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (bean.getClass() == propertiesType && !isDefinedByMethod(name)) {
            ConnectionProperties.removeOtherTopologies(bean, deployment.get());
        } else if (factoryType != null
                && factoryType.isInstance(bean)
                && isDefinedIn("org.springframework.boot.", name)) {
            ConnectionFactoryConfig config = ConnectionFactoryConfig.of(bean);
            if (config != null) {
                config.redirectTo(deployment.get(), beans, environment);
            }
        }
        check(bean, name);
        return bean;
    }

    /** Checks again, because another post-processor may have changed the address. */
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        check(bean, name);
        return bean;
    }

    private void check(Object bean, String name) {
        if (factoryType != null && factoryType.isInstance(bean)) {
            templates.addFactory(bean, name);
            // The factory of Redisson's starter wraps a client bean, which has been checked under its own name.
            if (!isDefinedIn("org.redisson.", name)) {
                requireDeployment(factoryType, name, bean);
            }
        } else if (redissonType != null && bean.getClass().getName().equals(REDISSON)) {
            try {
                requireDeployment(redissonType, name, bean);
            } catch (IllegalStateException e) {
                // Spring does not destroy a bean that failed, and the client has threads.
                ReflectionUtils.invokeMethod(ClassUtils.getMethod(redissonType, "shutdown"), bean);
                throw e;
            }
        } else {
            checkTemplate(bean, name);
        }
    }

    /** A connection factory that is a bean has been checked under its own name. */
    private void checkTemplate(Object bean, String name) {
        Class<?> type = Templates.typeOf(bean);
        if (type == null) {
            return;
        }
        Object factory = templates.inlineFactoryOf(bean, type);
        if (factory != null) {
            requireDeployment(type, name, factory);
        }
    }

    private void requireDeployment(Class<?> type, String beanName, Object client) {
        List<SeedAddress> addresses = ClientAddresses.of(client);
        List<String> others = addresses.stream()
                .filter(address -> !address.hasBelongedTo(deployment.get()))
                .map(SeedAddress::address)
                .toList();
        if (others.size() < addresses.size()) { // A client of another server can have any version.
            Objects.requireNonNull(ClientAddresses.libraryOf(client)).requireSupported(client.getClass());
        }
        String name =
                ScopedProxyUtils.isScopedTarget(beanName) ? ScopedProxyUtils.getOriginalBeanName(beanName) : beanName;
        if (others.isEmpty() || !mainClients.addForeign(type, name) || isExternal(name)) {
            return;
        }
        throw new IllegalStateException("The application's " + type.getSimpleName() + " bean '" + name + "' uses "
                + String.join(", ", others) + " instead of the clusterjar deployment on "
                + String.join(", ", deployment.get().addresses()) + ". Build it from the "
                + ConnectionProperties.PREFIX + "* properties, or map yours to them, as in shop.redis.port=${"
                + ConnectionProperties.PREFIX + "port}. If it is meant to use another server, set "
                + EXTERNAL_CLIENTS + "=" + name);
    }

    private boolean isExternal(String name) {
        if (Arrays.asList(environment.getProperty(EXTERNAL_CLIENTS, String[].class, new String[0]))
                .contains(name)) {
            return true;
        }
        for (int i = 0; environment.containsProperty(EXTERNAL_CLIENTS + "[" + i + "]"); i++) {
            if (name.equals(environment.getProperty(EXTERNAL_CLIENTS + "[" + i + "]"))) {
                return true;
            }
        }
        return false;
    }

    private boolean isDefinedIn(String packagePrefix, String name) {
        Method method = factoryMethod(name);
        return method != null && method.getDeclaringClass().getName().startsWith(packagePrefix);
    }

    /** An application binds the properties of a further server in a bean method, with another prefix. */
    private boolean isDefinedByMethod(String name) {
        return factoryMethod(name) != null;
    }

    private @Nullable Method factoryMethod(String name) {
        return beans.containsBeanDefinition(name)
                        && beans.getMergedBeanDefinition(name) instanceof RootBeanDefinition definition
                ? definition.getResolvedFactoryMethod()
                : null;
    }
}
