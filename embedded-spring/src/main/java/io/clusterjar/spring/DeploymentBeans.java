package io.clusterjar.spring;

import io.clusterjar.RedisDeployment;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.aot.BeanRegistrationAotProcessor;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.util.ClassUtils;

/** Registers the beans and properties of a deployment before the context is refreshed. */
final class DeploymentBeans {
    /** The bean name of the deployment. */
    static final String NAME = "embeddedRedis";

    /** The bean name of its {@link CleanupBaseline}. */
    static final String BASELINE = "embeddedRedisBeginning";

    /** The bean name of its connection details. */
    static final String DETAILS = "embeddedRedisConnectionDetails";

    /** The bean name of the {@link CleanupSettings} of an annotated configuration class. */
    static final String CLEANUP = "embeddedRedisCleanup";

    private static final String BOOT_4_DETAILS_TYPE =
            "org.springframework.boot.data.redis.autoconfigure.DataRedisConnectionDetails";
    private static final ClassLoader LOADER = DeploymentBeans.class.getClassLoader();

    private DeploymentBeans() {}

    /** Returns the registered deployment, or else the context's own unique deployment bean, or null. */
    static @Nullable RedisDeployment deploymentIn(ApplicationContext context) {
        return context.containsBean(NAME) && context.isTypeMatch(NAME, RedisDeployment.class)
                ? context.getBean(NAME, RedisDeployment.class)
                : context.getBeanProvider(RedisDeployment.class).getIfUnique();
    }

    /** Restores the precedence of the parent context's Redis properties over those of a child context. */
    static void inherit(ConfigurableApplicationContext context) {
        ConnectionProperties.moveToFront(context.getEnvironment().getPropertySources());
    }

    /**
     * Registers the deployment, its parts and the connection settings.
     *
     * @param cleanup called after all other beans are destroyed, or if the application fails to start
     */
    static void register(
            RedisDeployment deployment,
            Runnable cleanup,
            ClientDefaults defaults,
            ConfigurableApplicationContext context) {
        DefaultListableBeanFactory beans = (DefaultListableBeanFactory) context.getBeanFactory();
        // Registered first, so destroyed last: clients close before their servers.
        beans.registerDisposableBean(NAME, cleanup::run);
        beans.registerSingleton(NAME, deployment);
        beans.registerSingleton("embeddedRedisNetwork", deployment.network());
        beans.registerSingleton("embeddedRedisClock", deployment.clock());
        beans.registerSingleton("embeddedRedisAwait", deployment.await());
        beans.registerSingleton(BASELINE, new CleanupBaseline(deployment));

        Object details = connect(deployment, context.getEnvironment());
        if (details != null) {
            beans.registerSingleton(DETAILS, details);
        }
        if (defaults == ClientDefaults.GENTLE) {
            ConnectionProperties.addGentleDefaults(context.getEnvironment().getPropertySources());
            if (ClassUtils.isPresent("io.lettuce.core.RedisClient", LOADER)) {
                LettuceDefaults.register(beans, deployment);
            }
        }
        if (ClassUtils.isPresent("org.springframework.boot.context.event.ApplicationFailedEvent", LOADER)) {
            StartFailureListener.register(context, cleanup);
        }
    }

    /** Publishes the connection properties. Returns the connection details, or null if their type is absent. */
    static @Nullable Object connect(RedisDeployment deployment, ConfigurableEnvironment environment) {
        ClientCredentials credentials = ClientCredentials.of(deployment, environment);
        int database = ConnectionProperties.databaseOf(environment);
        ConnectionProperties.contribute(deployment, credentials, database, environment);
        Class<?> type = detailsType();
        if (type == null) {
            return null;
        }
        return type.getName().equals(Boot3ConnectionDetailsBean.TYPE)
                ? Boot3ConnectionDetailsBean.create(deployment, credentials, database)
                : ConnectionDetailsBean.create(deployment, credentials, database);
    }

    /** Returns the connection details interface of Spring Boot 4 or 3.5, or null if there is none. */
    static @Nullable Class<?> detailsType() {
        for (String type : List.of(BOOT_4_DETAILS_TYPE, Boot3ConnectionDetailsBean.TYPE)) {
            if (ClassUtils.isPresent(type, LOADER)) {
                return ClassUtils.resolveClassName(type, LOADER);
            }
        }
        return null;
    }

    /** Defines connection details that take precedence over those that auto-configuration has already defined. */
    static void definePrimaryDetails(BeanDefinitionRegistry beans, Supplier<Object> details) {
        Class<?> type = detailsType();
        if (type != null) {
            RootBeanDefinition definition = new RootBeanDefinition(type);
            definition.setInstanceSupplier(details);
            definition.setPrimary(true);
            definition.setAttribute(BeanRegistrationAotProcessor.IGNORE_REGISTRATION_ATTRIBUTE, true);
            beans.registerBeanDefinition(DETAILS, definition);
        }
    }
}
