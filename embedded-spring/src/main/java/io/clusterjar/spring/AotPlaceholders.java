package io.clusterjar.spring;

import io.clusterjar.Await;
import io.clusterjar.ClusterClock;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.Network;
import java.util.Map;
import org.springframework.beans.factory.aot.BeanRegistrationAotProcessor;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.core.SpringProperties;
import org.springframework.core.env.MapPropertySource;

/**
 * Replaces an application's deployment during {@code process-aot}. Spring evaluates conditions at build time, so it
 * must see the bean types and address properties that exist at run time. No code is generated for the placeholders.
 */
final class AotPlaceholders {
    private AotPlaceholders() {}

    /** Returns true while Spring processes the application at build time. */
    static boolean isBuildTime() {
        return SpringProperties.getFlag(AbstractAotProcessor.AOT_PROCESSING);
    }

    /** Declares the beans and properties that {@link DeploymentBeans#register} registers at run time. */
    static void register(ConfigurableApplicationContext context, boolean cluster) {
        BeanDefinitionRegistry beans = (BeanDefinitionRegistry) context.getBeanFactory();
        declare(beans, DeploymentBeans.NAME, cluster ? EmbeddedCluster.class : EmbeddedRedis.class);
        declare(beans, "embeddedRedisNetwork", Network.class);
        declare(beans, "embeddedRedisClock", ClusterClock.class);
        declare(beans, "embeddedRedisAwait", Await.class);
        Class<?> details = BootTypes.connectionDetails();
        if (details != null) {
            declare(beans, ApplicationConnector.DETAILS, details);
        }

        Map<String, Object> address = cluster
                ? Map.of(ConnectionProperties.PREFIX + "cluster.nodes", "127.0.0.1:0")
                : Map.of(ConnectionProperties.PREFIX + "host", "127.0.0.1", ConnectionProperties.PREFIX + "port", 0);
        context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("clusterjar", address));
    }

    private static void declare(BeanDefinitionRegistry beans, String name, Class<?> type) {
        RootBeanDefinition definition = new RootBeanDefinition(type);
        definition.setAttribute(BeanRegistrationAotProcessor.IGNORE_REGISTRATION_ATTRIBUTE, true);
        beans.registerBeanDefinition(name, definition);
    }
}
