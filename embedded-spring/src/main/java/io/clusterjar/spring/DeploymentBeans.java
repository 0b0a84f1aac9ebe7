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

    /** The bean name of its {@link Beginning}. */
    static final String BEGINNING = "embeddedRedisBeginning";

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
        RedisProperties.bringForward(context.getEnvironment().getPropertySources());
    }

    /**
     * Registers the deployment, its parts and the connection settings.
     *
     * @param end called after all other beans are destroyed, or if the application fails to start
     */
    static void introduce(
            RedisDeployment deployment, Runnable end, ClientDefaults defaults, ConfigurableApplicationContext context) {
        DefaultListableBeanFactory beans = (DefaultListableBeanFactory) context.getBeanFactory();
        // Registered first, so destroyed last: clients close before their servers.
        beans.registerDisposableBean(NAME, end::run);
        beans.registerSingleton(NAME, deployment);
        beans.registerSingleton("embeddedRedisNetwork", deployment.network());
        beans.registerSingleton("embeddedRedisClock", deployment.clock());
        beans.registerSingleton("embeddedRedisAwait", deployment.await());
        beans.registerSingleton(BEGINNING, new Beginning(deployment));

        Login login = Login.of(deployment, context.getEnvironment());
        int database = RedisProperties.databaseOf(context.getEnvironment());
        RedisProperties.contribute(deployment, login, database, context.getEnvironment());
        if (defaults == ClientDefaults.GENTLE) {
            RedisProperties.addGentleDefaults(context.getEnvironment().getPropertySources());
            if (ClassUtils.isPresent("io.lettuce.core.RedisClient", LOADER)) {
                GentleLettuce.register(beans, deployment);
            }
        }
        if (ClassUtils.isPresent("org.springframework.boot.context.event.ApplicationFailedEvent", LOADER)) {
            StartFailure.endsOn(context, end);
        }
        if (ClassUtils.isPresent(
                "org.springframework.boot.data.redis.autoconfigure.DataRedisConnectionDetails", LOADER)) {
            ConnectionDetailsBean.register(beans, deployment, login, database);
        } else if (ClassUtils.isPresent(OlderConnectionDetailsBean.TYPE, LOADER)) {
            OlderConnectionDetailsBean.register(beans, deployment, login, database);
        }
    }
}
