package io.clusterjar.spring;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.ClassUtils;

/**
 * Decides whether the {@code clusterjar.edge.*} properties start a machine. It uses no class of {@code
 * clusterjar-edge}, which is optional.
 */
final class EdgeProperties {
    static final String PREFIX = "clusterjar.edge";
    static final String ENABLED = PREFIX + ".enabled";

    /** The bean name of the machine. */
    static final String BEAN = "clusterjarEdge";

    /** The properties of {@code clusterjar.enabled}. The version is missing, because it is also a system property. */
    private static final List<String> TEST_PROPERTIES = List.of(
            "modules",
            "masters",
            "replicas",
            "port",
            "directory",
            "config",
            "password",
            "config-file",
            "acl-file",
            "initial-data");

    private EdgeProperties() {}

    /** Returns {@code clusterjar.edge.enabled}, which by default is true if an edge property is set. */
    static boolean isEnabled(Environment environment) {
        Binder binder = Binder.get(environment);
        return binder.bind(ENABLED, Boolean.class)
                .orElseGet(
                        () -> binder.bind(PREFIX + ".directory", String.class).isBound()
                                || !namesBelow(PREFIX, environment).isEmpty());
    }

    /** Leaves out environment variables: Kubernetes, for one, defines its own for a service named clusterjar-edge. */
    static List<ConfigurationPropertyName> namesBelow(String prefix, Environment environment) {
        ConfigurationPropertyName root = ConfigurationPropertyName.of(prefix);
        List<ConfigurationPropertyName> names = new ArrayList<>();
        for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
            if (source instanceof IterableConfigurationPropertySource iterable
                    && !(source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource)) {
                iterable.stream().filter(root::isAncestorOf).forEach(names::add);
            }
        }
        return names;
    }

    static IllegalStateException conflictWith(String source) {
        return new IllegalStateException("The application can connect to one Redis deployment, but found " + PREFIX
                + ".* properties and " + source + "; remove the latter, or set " + ENABLED + "=false");
    }

    /** Rejects a property that would seem to configure the machine, such as {@code clusterjar.password}. */
    static void rejectTestProperties(Environment environment) {
        for (String name : TEST_PROPERTIES) {
            String property = "clusterjar." + name;
            if (Binder.get(environment).bind(property, String.class).isBound()
                    || !namesBelow(property, environment).isEmpty()) {
                throw new IllegalStateException(property + " belongs to clusterjar.enabled and has no effect on an edge"
                        + " machine; remove it, and use the " + PREFIX + ".* properties");
            }
        }
    }

    /** Matches if the properties configure an outbox. */
    static final class HasOutbox implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return !Binder.get(context.getEnvironment())
                    .bind(PREFIX + ".outbox", String.class)
                    .orElseGet(String::new)
                    .isBlank();
        }
    }

    /** Matches if this context must start a machine. A child context uses its parent's. */
    static final class Enabled implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            if (!isEnabled(context.getEnvironment())) {
                return false;
            }
            if (!ClassUtils.isPresent("io.clusterjar.edge.EdgeRedis", context.getClassLoader())) {
                throw new IllegalStateException("The " + PREFIX + ".* properties require the dependency"
                        + " io.clusterjar:clusterjar-edge; add it, or set " + ENABLED + "=false");
            }
            BeanFactory parent =
                    Objects.requireNonNull(context.getBeanFactory()).getParentBeanFactory();
            return parent == null || !parent.containsBean(BEAN);
        }
    }
}
