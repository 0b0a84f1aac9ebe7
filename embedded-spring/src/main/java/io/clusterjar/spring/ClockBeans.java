package io.clusterjar.spring;

import io.clusterjar.RedisDeployment;
import io.clusterjar.frameworks.ClientAddresses;
import io.clusterjar.frameworks.Reflected;
import io.lettuce.core.resource.ClientResources;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.env.Environment;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

/** Puts the application's {@link Clock} beans and Lettuce connection factories on the cluster clock, on request. */
final class ClockBeans {
    private static final String BEAN_PROPERTY = "clusterjar.clock.bean";
    private static final String LETTUCE_PROPERTY = "clusterjar.clock.lettuce";

    private static final String CLOCK = "embeddedRedisJavaClock";
    private static final String CLOCK_PROCESSOR = "embeddedRedisClockPostProcessor";
    private static final String LETTUCE_PROCESSOR = "embeddedRedisLettuceClockPostProcessor";

    private ClockBeans() {}

    /** Registers the post-processors. Called once the application's beans are defined. Idempotent. */
    static void register(
            DefaultListableBeanFactory beans, Environment environment, Supplier<RedisDeployment> deployment) {
        if (environment.getProperty(BEAN_PROPERTY, Boolean.class, false) && !beans.containsSingleton(CLOCK_PROCESSOR)) {
            beans.registerSingleton(CLOCK_PROCESSOR, new Clocks(beans, deployment));
            if (BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, Clock.class, true, false).length == 0) {
                beans.registerBeanDefinition(CLOCK, new RootBeanDefinition(Clock.class, Clock::systemUTC));
            }
        }
        if (environment.getProperty(LETTUCE_PROPERTY, Boolean.class, false)
                && !beans.containsSingleton(LETTUCE_PROCESSOR)) {
            if (!OptionalTypes.has("io.lettuce.core.RedisClient")
                    || !OptionalTypes.has(ClientPostProcessor.FACTORY_TYPE)) {
                throw new IllegalStateException(
                        LETTUCE_PROPERTY + "=true requires Lettuce and Spring Data Redis on the class path");
            }
            beans.registerSingleton(LETTUCE_PROCESSOR, new LettuceFactories(beans, deployment));
        }
    }

    /** Replaces each clock, and keeps its name, qualifiers and time zone. */
    private record Clocks(DefaultListableBeanFactory beans, Supplier<RedisDeployment> deployment)
            implements BeanPostProcessor {
        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            if (!(bean instanceof Clock own)) {
                return bean;
            }
            Class<?> declared = beans.containsBeanDefinition(name)
                    ? beans.getMergedBeanDefinition(name).getResolvableType().toClass()
                    : Clock.class;
            if (declared != Clock.class && Clock.class.isAssignableFrom(declared)) {
                throw new IllegalStateException(BEAN_PROPERTY + "=true cannot replace the bean '" + name + "' of type "
                        + declared.getName() + ". Declare it as java.time.Clock");
            }
            return deployment.get().clock().asJavaClock().withZone(own.getZone());
        }
    }

    /** Runs after {@link ClientPostProcessor} has redirected a factory. Loaded only if Lettuce is present. */
    private record LettuceFactories(DefaultListableBeanFactory beans, Supplier<RedisDeployment> deployment)
            implements BeanPostProcessor {
        private static final long SHUTDOWN_SECONDS = 2;

        @Override
        public Object postProcessBeforeInitialization(Object bean, String name) {
            if (bean instanceof LettuceConnectionFactory factory && usesDeployment(factory)) {
                DirectFieldAccessor fields = new DirectFieldAccessor(factory);
                if (fields.getPropertyValue("client") != null) {
                    throw new IllegalStateException(
                            LETTUCE_PROPERTY + "=true cannot change the bean '" + name
                                    + "', which has already created its client. Let Spring call afterPropertiesSet() and start()");
                }
                LettuceClientConfiguration client = factory.getClientConfiguration();
                ClientResources own = client.getClientResources().orElseGet(() -> createResources(name));
                ClientResources onClock = deployment.get().clock().lettuceResources(own);
                Object adjusted = Proxies.overriding(client, Map.of("getClientResources", Optional.of(onClock)));
                new Reflected(factory).setFinal("clientConfiguration", adjusted, LETTUCE_PROPERTY + "=true");
            }
            return bean;
        }

        private boolean usesDeployment(LettuceConnectionFactory factory) {
            return ClientAddresses.of(factory).stream().anyMatch(address -> address.belongsTo(deployment.get()));
        }

        /** Registered before the factory, so shut down after it. */
        private ClientResources createResources(String factoryName) {
            ClientResources resources = ClientResources.create();
            beans.registerDisposableBean(
                    "embeddedRedisClientResources." + factoryName,
                    () -> resources
                            .shutdown(0, SHUTDOWN_SECONDS, TimeUnit.SECONDS)
                            .await(SHUTDOWN_SECONDS, TimeUnit.SECONDS));
            return resources;
        }
    }
}
