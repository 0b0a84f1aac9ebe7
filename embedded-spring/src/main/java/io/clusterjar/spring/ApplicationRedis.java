package io.clusterjar.spring;

import io.clusterjar.ClusterNode;
import io.clusterjar.DeploymentBuilder;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.RedisDeployment;
import org.springframework.boot.context.properties.bind.BindResult;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;

/**
 * Starts an embedded Redis before the context is refreshed if {@code clusterjar.enabled=true}, and shuts it down
 * cleanly after all other beans. A test annotation takes precedence. Registered in {@code META-INF/spring.factories}.
 */
final class ApplicationRedis implements ApplicationContextInitializer<ConfigurableApplicationContext>, Ordered {
    private static final String PREFIX = "clusterjar";

    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE;
    }

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        if (context.getBeanFactory().containsSingleton(DeploymentBeans.NAME)) {
            return;
        }
        Binder properties = Binder.get(context.getEnvironment());
        BindResult<Boolean> enabled = properties.bind(PREFIX + ".enabled", Boolean.class);
        if (!enabled.isBound() || !enabled.get()) {
            return;
        }
        if (context.getBeanFactory().containsBean(DeploymentBeans.NAME)) { // A parent context has started it.
            DeploymentBeans.inherit(context);
            return;
        }
        ClusterjarProperties wanted = properties.bindOrCreate(PREFIX, ClusterjarProperties.class);
        if (AotPlaceholders.isBuildTime()) {
            AotPlaceholders.register(context, wanted.masters() != null);
            return;
        }
        RedisDeployment deployment = start(wanted);
        try {
            DeploymentBeans.introduce(deployment, () -> end(deployment), ClientDefaults.NONE, context);
        } catch (RuntimeException | Error e) {
            deployment.close();
            throw e;
        }
    }

    private static RedisDeployment start(ClusterjarProperties wanted) {
        Integer masters = wanted.masters();
        try {
            return masters == null
                    ? told(EmbeddedRedis.builder().replicas(wanted.replicas()), wanted)
                            .start()
                    : told(EmbeddedCluster.builder().masters(masters).replicas(wanted.replicas()), wanted)
                            .start();
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("properties " + PREFIX + ".*: " + e.getMessage(), e);
        }
    }

    private static <B extends DeploymentBuilder<B>> B told(B builder, ClusterjarProperties wanted) {
        wanted.config().forEach((name, value) -> builder.config(name, asWritten(value)));
        if (wanted.port() != null) {
            builder.port(wanted.port());
        }
        if (wanted.directory() != null) {
            builder.directory(wanted.directory());
        }
        if (wanted.password() != null) {
            builder.password(wanted.password());
        }
        return builder;
    }

    /** YAML parses an unquoted {@code yes} as {@code true}, which Redis' boolean parameters reject. */
    private static String asWritten(String value) {
        return value.equals("true") ? "yes" : value.equals("false") ? "no" : value;
    }

    private static void end(RedisDeployment deployment) {
        try {
            deployment.nodes().stream().filter(ClusterNode::isRunning).forEach(ClusterNode::stop);
        } finally {
            deployment.close();
        }
    }
}
