package io.clusterjar.spring;

import io.clusterjar.RedisDeployment;
import io.clusterjar.internal.integration.FrameworkDefaults;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactoryInitializer;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.aot.BeanRegistrationAotProcessor;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.util.StringUtils;

/**
 * The bean that connects the application to a deployment bean with {@code @ServiceConnection}. Spring Boot itself reads
 * that annotation only on containers.
 *
 * <p>As a {@link BeanFactoryInitializer}, it is created before the application's beans, even with lazy initialisation.
 * The deployment is therefore destroyed after them. Clients that an embedded web server needs earlier depend on it
 * through Spring Boot's Redis properties and connection details.
 */
final class ServiceConnector implements BeanFactoryInitializer<ListableBeanFactory> {
    static final String NAME = "embeddedRedisServiceConnector";

    /** The start of the name of the bean that binds {@code spring.data.redis.*}. */
    private static final String PROPERTIES_BEAN_PREFIX = "spring.data.redis-";

    private final @Nullable Object details;

    private ServiceConnector(@Nullable Object details) {
        this.details = details;
    }

    /** Defines the connector and the connection details. The deployment bean is not created yet. */
    static void register(
            DefaultListableBeanFactory beans,
            String deploymentBean,
            ConfigurableEnvironment environment,
            Consumer<RedisDeployment> onStart) {
        RootBeanDefinition connector = new RootBeanDefinition(ServiceConnector.class, () -> {
            RedisDeployment deployment = FrameworkDefaults.start(
                    environment::getProperty, () -> beans.getBean(deploymentBean, RedisDeployment.class));
            Object details = DeploymentBeans.connect(deployment, environment);
            onStart.accept(deployment);
            return new ServiceConnector(details);
        });
        connector.setDependsOn(deploymentBean);
        connector.setAttribute(BeanRegistrationAotProcessor.IGNORE_REGISTRATION_ATTRIBUTE, true);
        beans.registerBeanDefinition(NAME, connector);
        if (!beans.isBeanNameInUse(DeploymentBeans.NAME)) {
            beans.registerAlias(deploymentBean, DeploymentBeans.NAME); // Selects it for failure reports.
        }
        DeploymentBeans.definePrimaryDetails(
                beans, () -> Objects.requireNonNull(beans.getBean(NAME, ServiceConnector.class).details));
        for (String name : beans.getBeanDefinitionNames()) {
            if (name.equals(DeploymentBeans.DETAILS) || name.startsWith(PROPERTIES_BEAN_PREFIX)) {
                BeanDefinition definition = beans.getBeanDefinition(name);
                definition.setDependsOn(StringUtils.addStringToArray(definition.getDependsOn(), NAME));
            }
        }
    }

    @Override
    public void initialize(ListableBeanFactory beans) {
        // Creating this bean has started the deployment and published its properties.
    }
}
