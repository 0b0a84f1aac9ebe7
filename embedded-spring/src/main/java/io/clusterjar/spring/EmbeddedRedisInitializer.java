package io.clusterjar.spring;

import io.clusterjar.ClusterNode;
import io.clusterjar.RedisDeployment;
import io.clusterjar.frameworks.FrameworkDefaults;
import io.clusterjar.frameworks.SimulatedDeployment;
import io.clusterjar.spring.ConfiguredDeployments.Mode;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.context.properties.bind.BindResult;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;

/**
 * Starts an embedded Redis before the context is refreshed if {@code clusterjar.enabled=true}, and shuts it down
 * cleanly after all other beans. A test annotation or a simulation takes precedence. Also adds {@link ConfiguredDeployments}.
 * Registered in {@code META-INF/spring.factories}.
 */
final class EmbeddedRedisInitializer implements ApplicationContextInitializer<ConfigurableApplicationContext>, Ordered {
    private static final String PREFIX = "clusterjar";

    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE;
    }

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        SpringVersions.onClassPath().requireSupported();
        if (context.getBeanFactory().containsSingleton(DeploymentBeans.NAME)) {
            return;
        }
        if (context.getBeanFactory().getSingleton(SimulatedDeployment.BEAN) instanceof SimulatedDeployment simulated) {
            ApplicationConnector.connect(context, simulated.deployment());
            context.addBeanFactoryPostProcessor(_ -> ApplicationConnector.complete(context));
            return;
        }
        Binder properties = Binder.get(context.getEnvironment());
        BindResult<Boolean> enabled = properties.bind(PREFIX + ".enabled", Boolean.class);
        if (!enabled.isBound() || !enabled.get()) {
            context.addBeanFactoryPostProcessor(new ConfiguredDeployments(context, Mode.APPLICATION));
            return;
        }
        if (EdgeProperties.isEnabled(context.getEnvironment())) {
            throw EdgeProperties.conflictWith("clusterjar.enabled=true");
        }
        context.addBeanFactoryPostProcessor(new ConfiguredDeployments(context, Mode.EMBEDDED));
        if (context.getBeanFactory().containsBean(DeploymentBeans.NAME)) { // A parent context has started it.
            ApplicationConnector.inherit(context);
            return;
        }
        ClusterjarProperties settings = properties.bindOrCreate(PREFIX, ClusterjarProperties.class);
        if (AotPlaceholders.isBuildTime()) {
            AotPlaceholders.register(context, settings.masters() != null);
            return;
        }
        RedisDeployment deployment =
                FrameworkDefaults.start(context.getEnvironment()::getProperty, () -> start(settings));
        try {
            DeploymentBeans.register(deployment, () -> shutdown(deployment), ClientDefaults.NONE, context);
        } catch (RuntimeException | Error e) {
            deployment.close();
            throw e;
        }
    }

    private static RedisDeployment start(ClusterjarProperties settings) {
        try {
            return settings.description().start(BeanUtils::instantiateClass);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("properties " + PREFIX + ".*: " + e.getMessage(), e);
        }
    }

    private static void shutdown(RedisDeployment deployment) {
        try {
            deployment.nodes().stream().filter(ClusterNode::isRunning).forEach(ClusterNode::stop);
        } finally {
            deployment.close();
        }
    }
}
