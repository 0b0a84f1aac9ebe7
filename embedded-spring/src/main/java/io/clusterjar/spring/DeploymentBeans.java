package io.clusterjar.spring;

import io.clusterjar.RedisDeployment;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

/** Registers the beans and properties of a deployment before the context is refreshed. */
final class DeploymentBeans {
    /** The bean name of the deployment. */
    static final String NAME = "embeddedRedis";

    /** The bean name of its {@link CleanupBaseline}. */
    static final String BASELINE = "embeddedRedisBeginning";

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

        ClientCredentials credentials = ClientCredentials.of(deployment, context.getEnvironment());
        int database = ConnectionProperties.databaseOf(context.getEnvironment());
        ConnectionProperties.contribute(deployment, credentials, database, context.getEnvironment());
        if (defaults == ClientDefaults.GENTLE) {
            ConnectionProperties.addGentleDefaults(context.getEnvironment().getPropertySources());
            if (ClassUtils.isPresent("io.lettuce.core.RedisClient", LOADER)) {
                LettuceDefaults.register(beans, deployment);
            }
        }
        if (ClassUtils.isPresent("org.springframework.boot.context.event.ApplicationFailedEvent", LOADER)) {
            StartFailureListener.register(context, cleanup);
        }
        if (ClassUtils.isPresent(
                "org.springframework.boot.data.redis.autoconfigure.DataRedisConnectionDetails", LOADER)) {
            ConnectionDetailsBean.register(beans, deployment, credentials, database);
        } else if (ClassUtils.isPresent(Boot3ConnectionDetailsBean.TYPE, LOADER)) {
            Boot3ConnectionDetailsBean.register(beans, deployment, credentials, database);
        }
    }
}
