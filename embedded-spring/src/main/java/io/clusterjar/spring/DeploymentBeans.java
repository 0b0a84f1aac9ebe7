package io.clusterjar.spring;

import io.clusterjar.RedisDeployment;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

/** Registers the beans and properties of a deployment before the context is refreshed. */
final class DeploymentBeans {
    /** The bean name of the deployment. */
    static final String NAME = "embeddedRedis";

    /** The bean name of its {@link ContextCleanup}. */
    static final String CLEANUP = "embeddedRedisBeginning";

    /** The bean name of the {@link CleanupSettings} of an annotated configuration class. */
    static final String CLEANUP_SETTINGS = "embeddedRedisCleanup";

    private DeploymentBeans() {}

    /** Returns the registered deployment, or else the context's own unique deployment bean, or null. */
    static @Nullable RedisDeployment deploymentIn(ApplicationContext context) {
        return context.containsBean(NAME) && context.isTypeMatch(NAME, RedisDeployment.class)
                ? context.getBean(NAME, RedisDeployment.class)
                : context.getBeanProvider(RedisDeployment.class).getIfUnique();
    }

    /**
     * Registers the deployment and its parts, and connects the application to it.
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
        beans.registerSingleton(CLEANUP, new ContextCleanup(deployment));

        ApplicationConnector.connect(context, deployment);
        if (defaults != ClientDefaults.NONE) {
            ConnectionProperties.addClientDefaults(context.getEnvironment().getPropertySources());
            if (OptionalTypes.has("io.lettuce.core.RedisClient")) {
                LettuceDefaults.register(beans, deployment, context.getEnvironment());
            }
        }
        if (OptionalTypes.has("org.springframework.boot.context.event.ApplicationFailedEvent")) {
            StartFailureListener.register(context, cleanup);
        }
    }
}
