package io.clusterjar.frameworks;

import io.clusterjar.frameworks.DeploymentDescription.Setting;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Binds the attributes of a deployment annotation to the {@link DeploymentOption}s of the same names. */
public final class AnnotationBinder {
    private AnnotationBinder() {}

    /**
     * Returns the deployment that an annotation declares.
     *
     * @param others the attributes that the framework reads itself
     * @throws IllegalArgumentException if an attribute is malformed
     * @throws IllegalStateException if a further attribute is not an option
     */
    public static DeploymentDescription bind(DeploymentMode mode, Annotation annotation, String... others) {
        List<String> order = DeploymentOption.ALL.stream()
                .filter(option -> option.mode() == null || option.mode() == mode)
                .map(DeploymentOption::name)
                .toList();
        Method[] attributes = annotation.annotationType().getDeclaredMethods();
        Arrays.sort(attributes, Comparator.comparingInt(attribute -> order.indexOf(attribute.getName())));
        DeploymentDescription description = DeploymentDescription.of(mode);
        List<Class<?>> customizers = List.of();
        for (Method attribute : attributes) {
            String name = attribute.getName();
            if (List.of(others).contains(name)) {
                continue;
            }
            Object value = read(annotation, attribute);
            if (name.equals("customizer")) {
                customizers = List.of((Class<?>[]) value);
            } else if (order.contains(name)) {
                description = isSet(attribute, value) ? description.with(name, name, value) : description;
            } else {
                throw new IllegalStateException(attribute + " is bound to no option of " + mode.phrase());
            }
        }
        return withPassword(new DeploymentDescription(mode, description.settings(), customizers));
    }

    /** A default must not override a configuration file, but a default number of servers can differ from the builder's. */
    private static boolean isSet(Method attribute, Object value) {
        return !Objects.deepEquals(value, attribute.getDefaultValue()) || (value instanceof Integer count && count > 0);
    }

    /**
     * Treats {@code requirepass} in {@code config} as the password, so that it is the default of {@code masterauth}.
     * A configuration file decides that itself.
     */
    private static DeploymentDescription withPassword(DeploymentDescription description) {
        if (!(description.get("config") instanceof Map<?, ?> config
                && config.get("requirepass") instanceof String password)) {
            return description;
        }
        if (description.get("password") != null) {
            throw new IllegalArgumentException("password and requirepass in config are both set; remove one");
        }
        if (password.isEmpty() || password.equals("\"\"") || description.get("configFile") != null) {
            return description;
        }
        List<Setting<?>> settings = new ArrayList<>(DeploymentDescription.of(description.mode())
                .with("password", "config", password)
                .settings());
        settings.addAll(description.settings());
        return new DeploymentDescription(description.mode(), List.copyOf(settings), description.customizers());
    }

    private static Object read(Annotation annotation, Method attribute) {
        try {
            return attribute.invoke(annotation);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot read " + attribute, e);
        }
    }
}
