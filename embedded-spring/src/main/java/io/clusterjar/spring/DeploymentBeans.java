package io.clusterjar.spring;

import io.clusterjar.RedisDeployment;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

/** What an application context is told of a deployment, before it is refreshed: its beans and properties. */
final class DeploymentBeans {
    /** The deployment's own bean. */
    static final String NAME = "embeddedRedis";

    /** That of its {@link Beginning}. */
    static final String BEGINNING = "embeddedRedisBeginning";

    private static final ClassLoader LOADER = DeploymentBeans.class.getClassLoader();

    private DeploymentBeans() {}

    /** The deployment that a context was told of; else the one that it has made itself, if there is just one. */
    static @Nullable RedisDeployment deploymentIn(ApplicationContext context) {
        return context.containsBean(NAME) && context.isTypeMatch(NAME, RedisDeployment.class)
                ? context.getBean(NAME, RedisDeployment.class)
                : context.getBeanProvider(RedisDeployment.class).getIfUnique();
    }

    /**
     * Lets a context know what one above it was told. Beans are seen from below; but properties came down behind those
     * of the context's own, which may name other servers.
     */
    static void inherit(ConfigurableApplicationContext context) {
        RedisProperties.bringForward(context.getEnvironment().getPropertySources());
    }

    /**
     * Registers {@code deployment} and its handles, and tells the application how to connect.
     *
     * @param end is called when the context has closed everything else, or when the application fails before
     */
    static void introduce(
            RedisDeployment deployment, Runnable end, ClientDefaults defaults, ConfigurableApplicationContext context) {
        DefaultListableBeanFactory beans = (DefaultListableBeanFactory) context.getBeanFactory();
        // What is registered first is destroyed last: clients are closed before their servers.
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
