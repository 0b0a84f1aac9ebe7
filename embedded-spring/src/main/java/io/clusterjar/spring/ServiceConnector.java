package io.clusterjar.spring;

import io.clusterjar.RedisDeployment;
import io.clusterjar.frameworks.FrameworkDefaults;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.springframework.beans.factory.BeanFactoryInitializer;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.aot.BeanRegistrationAotProcessor;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.StringUtils;

/**
 * The bean that connects the application to an edge machine, or to a deployment bean with {@code @ServiceConnection}.
 * Spring Boot itself reads that annotation only on containers.
 *
 * <p>It is created before the application's beans, even with lazy initialisation. The deployment is therefore destroyed
 * after them. Clients that an embedded web server needs earlier depend on it through Spring Boot's Redis properties and
 * connection details.
 */
final class ServiceConnector implements BeanFactoryInitializer<ListableBeanFactory> {
    private static final String NAME = "embeddedRedisServiceConnector";

    /** The start of the name of the bean that binds {@code spring.data.redis.*}. */
    private static final String PROPERTIES_BEAN_PREFIX = "spring.data.redis-";

    /** Defines the connector and the connection details. The deployment bean is not created yet. */
    static void register(
            ConfigurableApplicationContext context, String deploymentBean, Consumer<RedisDeployment> onStart) {
        DefaultListableBeanFactory beans = (DefaultListableBeanFactory) context.getBeanFactory();
        Supplier<RedisDeployment> deployment = () -> beans.getBean(deploymentBean, RedisDeployment.class);
        register(
                context,
                deploymentBean,
                () -> FrameworkDefaults.start(context.getEnvironment()::getProperty, deployment),
                deployment,
                onStart);
        if (!beans.isBeanNameInUse(DeploymentBeans.NAME)) {
            beans.registerAlias(deploymentBean, DeploymentBeans.NAME); // Selects it for failure reports.
        }
    }

    /**
     * Defines the connector and the connection details for the deployment that a bean owns.
     *
     * @param start returns the deployment the first time
     * @param started returns it afterwards
     */
    static void register(
            ConfigurableApplicationContext context,
            String ownerBean,
            Supplier<RedisDeployment> start,
            Supplier<RedisDeployment> started,
            Consumer<RedisDeployment> onStart) {
        DefaultListableBeanFactory beans = (DefaultListableBeanFactory) context.getBeanFactory();
        ApplicationConnector application = ApplicationConnector.connectLater(context, () -> {
            beans.getBean(NAME);
            return started.get();
        });
        RootBeanDefinition connector = new RootBeanDefinition(ServiceConnector.class);
        connector.setInstanceSupplier(() -> {
            RedisDeployment deployment = start.get();
            application.publish(deployment);
            onStart.accept(deployment);
            return new ServiceConnector();
        });
        connector.setDependsOn(ownerBean);
        connector.setAttribute(BeanRegistrationAotProcessor.IGNORE_REGISTRATION_ATTRIBUTE, true);
        beans.registerBeanDefinition(NAME, connector);
        for (String name : beans.getBeanDefinitionNames()) {
            if (name.equals(ApplicationConnector.DETAILS) || name.startsWith(PROPERTIES_BEAN_PREFIX)) {
                BeanDefinition definition = beans.getBeanDefinition(name);
                definition.setDependsOn(StringUtils.addStringToArray(definition.getDependsOn(), NAME));
            }
        }
    }

    /** Spring creates beans of this type first, even before a JPA entity manager factory. */
    @Override
    public void initialize(ListableBeanFactory beans) {
        // Creating this bean has started the deployment and published its properties.
    }
}
