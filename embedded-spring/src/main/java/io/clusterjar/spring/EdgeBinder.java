package io.clusterjar.spring;

import io.clusterjar.edge.internal.options.EdgeDescription;
import io.clusterjar.edge.internal.options.EdgeOption;
import io.clusterjar.edge.internal.options.EdgeOptions;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.Environment;

/** Binds the {@code clusterjar.edge.*} properties to the table of edge options. */
final class EdgeBinder {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{[\\w.-]+}");

    private EdgeBinder() {}

    static EdgeDescription bind(Environment environment) {
        EdgeProperties.namesBelow(EdgeProperties.PREFIX, environment).forEach(EdgeBinder::requireKnown);
        Binder binder = Binder.get(environment);
        EdgeDescription description = new EdgeDescription(EdgeOptions.ALL, EdgeOption::property);
        for (EdgeOption option : EdgeOptions.ALL) {
            List<String> texts = textsOf(option, binder);
            if (texts != null) {
                // The binder keeps a placeholder that it cannot resolve, which would then be the password.
                if (texts.stream().anyMatch(text -> PLACEHOLDER.matcher(text).find())) {
                    throw new IllegalArgumentException(
                            option.property() + " contains a ${...} placeholder that is not defined");
                }
                description.set(option, option.property(), texts);
            }
        }
        return description;
    }

    private static @Nullable List<String> textsOf(EdgeOption option, Binder binder) {
        String name = option.property();
        if (option.kind() == EdgeOption.Kind.PARAMETERS) {
            return binder.bind(name, Bindable.mapOf(String.class, String.class))
                    .map(parameters -> lines(parameters, binder))
                    .orElse(null);
        }
        return option.kind().isRepeatable()
                ? binder.bind(name, Bindable.listOf(String.class)).orElse(null)
                : binder.bind(name, String.class).map(List::of).orElse(null);
    }

    /** In an environment variable, an underscore can mean a dot or a hyphen, so CONFIG_FILE also looks like a key. */
    private static List<String> lines(Map<String, String> parameters, Binder binder) {
        boolean hasFile = binder.bind(EdgeProperties.PREFIX + ".config-file", String.class)
                .isBound();
        return parameters.entrySet().stream()
                .filter(entry -> !(hasFile && entry.getKey().equals("file")))
                .map(entry ->
                        entry.getKey().replace('.', '-') + "=" + ClusterjarProperties.redisValue(entry.getValue()))
                .toList();
    }

    /** Spring Boot ignores a misspelt property, which here could leave a machine without its password or its peers. */
    private static void requireKnown(ConfigurationPropertyName name) {
        for (EdgeOption option : EdgeOptions.ALL) {
            ConfigurationPropertyName known = ConfigurationPropertyName.of(option.property());
            if (known.equals(name) || (option.kind().isRepeatable() && known.isAncestorOf(name))) {
                return;
            }
        }
        if (!name.equals(ConfigurationPropertyName.of(EdgeProperties.ENABLED))) {
            throw new IllegalArgumentException(name + " is not a property. The names after " + EdgeProperties.PREFIX
                    + " are enabled, "
                    + String.join(
                            ", ", EdgeOptions.ALL.stream().map(EdgeOption::name).toList()));
        }
    }
}
