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
 * Starts a Redis inside an application that has {@code clusterjar.enabled=true}, before its context is refreshed, and
 * connects the application to it. It ends after everything else, in order: with save points it saves.
 *
 * <p>A test's annotation wins. Spring Boot finds this through {@code META-INF/spring.factories}.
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
        if (context.getBeanFactory().containsBean(DeploymentBeans.NAME)) { // one above has it, which reads the same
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

    /** To YAML an unquoted {@code yes} is {@code true}, which no parameter takes that is a yes or a no. */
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
