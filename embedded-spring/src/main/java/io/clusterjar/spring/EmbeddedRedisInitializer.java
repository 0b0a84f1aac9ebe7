package io.clusterjar.spring;

import io.clusterjar.ClusterNode;
import io.clusterjar.DeploymentBuilder;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.RedisDeployment;
import io.clusterjar.ServerVersion;
import io.clusterjar.frameworks.DeclaredFiles;
import io.clusterjar.frameworks.FrameworkDefaults;
import io.clusterjar.spring.ConfiguredDeployments.Mode;
import java.util.List;
import org.springframework.boot.context.properties.bind.BindResult;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;

/**
 * Starts an embedded Redis before the context is refreshed if {@code clusterjar.enabled=true}, and shuts it down
 * cleanly after all other beans. A test annotation takes precedence. Also adds {@link ConfiguredDeployments}.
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
        if (context.getBeanFactory().containsSingleton(DeploymentBeans.NAME)) {
            return;
        }
        Binder properties = Binder.get(context.getEnvironment());
        BindResult<Boolean> enabled = properties.bind(PREFIX + ".enabled", Boolean.class);
        if (!enabled.isBound() || !enabled.get()) {
            context.addBeanFactoryPostProcessor(new ConfiguredDeployments(context, Mode.APPLICATION));
            return;
        }
        BootVersion.CURRENT.requireSupported();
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
        Integer masters = settings.masters();
        try {
            return masters == null
                    ? configure(EmbeddedRedis.builder().replicas(settings.replicas()), settings)
                            .start()
                    : configure(EmbeddedCluster.builder().masters(masters).replicas(settings.replicas()), settings)
                            .start();
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("properties " + PREFIX + ".*: " + e.getMessage(), e);
        }
    }

    private static <B extends DeploymentBuilder<B>> B configure(B builder, ClusterjarProperties settings) {
        settings.config().forEach((name, value) -> builder.config(name, toRedisBoolean(value)));
        new DeclaredFiles(settings.configFile(), settings.aclFile(), settings.initialData(), List.of())
                .applyTo(builder);
        String version = settings.version();
        if (version != null && !version.isBlank()) {
            builder.version(ServerVersion.parse(version));
        }
        if (settings.port() != null) {
            builder.port(settings.port());
        }
        if (settings.directory() != null) {
            builder.directory(settings.directory());
        }
        if (settings.password() != null) {
            builder.password(settings.password());
        }
        return builder;
    }

    /** YAML parses an unquoted {@code yes} as {@code true}, which Redis' boolean parameters reject. */
    private static String toRedisBoolean(String value) {
        return value.equals("true") ? "yes" : value.equals("false") ? "no" : value;
    }

    private static void shutdown(RedisDeployment deployment) {
        try {
            deployment.nodes().stream().filter(ClusterNode::isRunning).forEach(ClusterNode::stop);
        } finally {
            deployment.close();
        }
    }
}
