package io.clusterjar.spring;

import io.clusterjar.RedisDeployment;
import io.clusterjar.frameworks.DeploymentMode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;

/**
 * Makes the client of Redisson's starter read from the masters of a site. By default it reads from replicas, whose
 * replies are not confirmed.
 *
 * <p>Redisson does not record whether the application has chosen its default. This class therefore searches the YAML for
 * the setting, and replaces the default before the application's customizers run. A configuration without a read mode at
 * that time, such as that of a single server, gets it after the redirection to the site.
 */
final class RedissonReadMode {
    private static final String PREFIX = "spring.redis.redisson.";
    private static final Pattern YAML_KEY = Pattern.compile("\\breadMode[\"']?\\s*:");
    private static final Pattern YAML_COMMENT = Pattern.compile("(?m)(^|\\s)#.*$");

    private final ConfigurableApplicationContext context;
    private final Supplier<RedisDeployment> deployment;
    private boolean hadReadMode;

    private RedissonReadMode(ConfigurableApplicationContext context, Supplier<RedisDeployment> deployment) {
        this.context = context;
        this.deployment = deployment;
    }

    /** Call it after {@link ApplicationConnector} has registered its customizer, which has the same order as the last. */
    static void register(ConfigurableApplicationContext context, Supplier<RedisDeployment> deployment) {
        Class<?> type = OptionalTypes.find(RedissonConfig.CUSTOMIZER);
        if (type == null) {
            return;
        }
        RedissonReadMode readMode = new RedissonReadMode(context, deployment);
        ConfigurableListableBeanFactory beans = context.getBeanFactory();
        beans.registerSingleton(
                "clusterjarEdgeFirstRedissonCustomizer",
                Proxies.firstCustomizer(type, config -> readMode.beforeCustomizers(new RedissonConfig(config))));
        beans.registerSingleton(
                "clusterjarEdgeLastRedissonCustomizer",
                Proxies.customizer(
                        type,
                        Ordered.LOWEST_PRECEDENCE,
                        config -> readMode.afterRedirection(new RedissonConfig(config))));
    }

    private void beforeCustomizers(RedissonConfig config) {
        hadReadMode = config.hasReadMode();
        if (hadReadMode && isSite() && !isSetInYaml()) {
            config.replaceDefaultReadMode();
        }
    }

    private void afterRedirection(RedissonConfig config) {
        if (!hadReadMode && config.hasReadMode() && isSite()) {
            config.replaceDefaultReadMode();
        }
    }

    private boolean isSite() {
        return DeploymentMode.of(deployment.get()) == DeploymentMode.CLUSTER;
    }

    private boolean isSetInYaml() {
        Binder binder = Binder.get(context.getEnvironment());
        String yaml = binder.bind(PREFIX + "config", String.class)
                .orElseGet(() -> binder.bind(PREFIX + "file", String.class)
                        .map(this::read)
                        .orElseGet(String::new));
        return YAML_KEY.matcher(YAML_COMMENT.matcher(yaml).replaceAll("")).find();
    }

    private String read(String location) {
        try {
            return context.getResource(location).getContentAsString(StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + PREFIX + "file=" + location, e);
        }
    }
}
