package io.clusterjar.spring;

import io.clusterjar.RedisDeployment;
import io.clusterjar.frameworks.DeploymentDescription;
import io.clusterjar.frameworks.FrameworkDefaults;
import org.springframework.beans.BeanUtils;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.MergedContextConfiguration;

/**
 * Starts a deployment before the context is refreshed and closes it with the context. It is part of Spring's context
 * cache key, so equal declarations share a context.
 */
record DeploymentContextCustomizer(DeploymentDescription declared, ClientDefaults defaults)
        implements ContextCustomizer {
    @Override
    public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration merged) {
        MergedContextConfiguration parent = merged.getParent();
        if (parent != null && parent.getContextCustomizers().contains(this)) {
            ApplicationConnector.inherit(context);
            return;
        }
        RedisDeployment deployment = FrameworkDefaults.start(context.getEnvironment()::getProperty, this::start);
        try {
            DeploymentBeans.register(deployment, deployment::close, defaults, context);
        } catch (RuntimeException | Error e) {
            deployment.close();
            throw e;
        }
    }

    private RedisDeployment start() {
        RedisDeployment prestarted = DeploymentPreloader.INSTANCE.claim(declared);
        return prestarted == null ? declared.start(BeanUtils::instantiateClass) : prestarted;
    }
}
