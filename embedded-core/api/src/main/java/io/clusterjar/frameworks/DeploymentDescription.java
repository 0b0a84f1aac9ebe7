package io.clusterjar.frameworks;

import io.clusterjar.DeploymentBuilder;
import io.clusterjar.DeploymentCustomizer;
import io.clusterjar.NodeEngine;
import io.clusterjar.RedisDeployment;
import io.clusterjar.StartFailedException;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.internal.settings.EngineOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The deployment that an annotation, Spring properties or a command line declare. Immutable. Equal descriptions start
 * equivalent deployments, provided that their customizers are deterministic, so a description can be a cache key.
 *
 * <p>An invalid setting causes an {@link IllegalArgumentException} that names it as the user typed it.
 *
 * @param settings the options that are set, in the order in which they apply
 * @param customizers the {@link DeploymentCustomizer} classes, which apply last
 */
public record DeploymentDescription(DeploymentMode mode, List<Setting<?>> settings, List<Class<?>> customizers) {
    /**
     * The value of one {@link DeploymentOption}.
     *
     * @param label the attribute, property or flag
     */
    public record Setting<T>(DeploymentOption<T> option, String label, T value) {
        void applyTo(DeploymentBuilder<?> builder) {
            try {
                option.setter().accept(builder, value);
            } catch (IllegalArgumentException e) {
                throw labelled(option, label, e);
            }
        }

        /** Omits the value, which can be a password. */
        @Override
        public String toString() {
            return label;
        }
    }

    /** Returns a description with the builder's defaults. */
    public static DeploymentDescription of(DeploymentMode mode) {
        return new DeploymentDescription(mode, List.of(), List.of());
    }

    /**
     * Returns a copy in which an option has another value.
     *
     * @param name the name of a {@link DeploymentOption}
     * @param label the setting as the user typed it
     * @param raw a value that the option's {@link OptionType} converts, or null to unset the option
     */
    public DeploymentDescription with(String name, String label, @Nullable Object raw) {
        List<Setting<?>> changed = new ArrayList<>(settings);
        changed.removeIf(setting -> setting.option.name().equals(name));
        if (raw != null) {
            add(changed, DeploymentOption.find(name, mode).orElseThrow(() -> notOffered(name, label)), label, raw);
        }
        return new DeploymentDescription(mode, List.copyOf(changed), customizers);
    }

    private static <T> void add(List<Setting<?>> settings, DeploymentOption<T> option, String label, Object raw) {
        try {
            T value = option.type().convert(label, raw);
            if (value != null) {
                settings.add(new Setting<>(option, label, value));
            }
        } catch (IllegalArgumentException e) {
            throw labelled(option, label, e);
        }
    }

    private RuntimeException notOffered(String name, String label) {
        return DeploymentOption.ALL.stream().anyMatch(option -> option.name().equals(name))
                ? new IllegalArgumentException(label + " does not apply to " + mode.phrase())
                : new IllegalStateException(label + " is bound to no deployment option");
    }

    /** A builder's message starts with its own name for the argument, or with the name of a Redis parameter. */
    private static IllegalArgumentException labelled(
            DeploymentOption<?> option, String label, IllegalArgumentException e) {
        String message = String.valueOf(e.getMessage());
        if (message.startsWith(label + "=") || message.startsWith(label + " ")) {
            return e;
        }
        boolean namesArgument = option.type() != OptionType.PARAMETERS && message.matches("(?s)\\w+=.*");
        return new IllegalArgumentException(
                label + (namesArgument ? message.substring(message.indexOf('=')) : ": " + message), e);
    }

    /** Returns the value of an option, or null if it is not set. */
    public @Nullable Object get(String name) {
        for (Setting<?> setting : settings) {
            if (setting.option.name().equals(name)) {
                return setting.value;
            }
        }
        return null;
    }

    /** Returns a builder with the settings, but without the customizers. */
    public DeploymentBuilder<?> builder() {
        DeploymentBuilder<?> builder = mode.newBuilder();
        settings.forEach(setting -> setting.applyTo(builder));
        return builder;
    }

    /**
     * Returns a builder with the settings and the customizers.
     *
     * @param factory instantiates a customizer; each framework has its own access to classes that are not public
     */
    @SuppressWarnings({"unchecked", "rawtypes"}) // The annotation's attribute ties the customizers to the builder type.
    public DeploymentBuilder<?> builder(Function<Class<?>, ?> factory) {
        DeploymentBuilder builder = builder();
        for (Class<?> type : customizers) {
            try {
                ((DeploymentCustomizer) factory.apply(type)).customize(builder);
            } catch (RuntimeException e) {
                throw new IllegalArgumentException("customizer " + type.getName() + ": " + e.getMessage(), e);
            }
        }
        return builder;
    }

    /** Starts the deployment. The caller applies {@link FrameworkDefaults}. */
    public RedisDeployment start(Function<Class<?>, ?> factory) {
        DeploymentBuilder<?> builder = builder(factory);
        try {
            return builder.start();
        } catch (IllegalArgumentException e) {
            String message = withOptionNames(e);
            throw withLabels(message.equals(e.getMessage()) ? e : new IllegalArgumentException(message, e));
        } catch (StartFailedException e) {
            String message = withOptionNames(e);
            throw message.equals(e.getMessage()) ? e : new StartFailedException(message, e.getCause());
        }
    }

    /** Replaces the builder's methods in advice about files with attributes or properties. */
    private String withOptionNames(RuntimeException error) {
        String message = String.valueOf(error.getMessage());
        if (!hasFiles()) {
            return message;
        }
        boolean hasProperties = settings.stream().anyMatch(setting -> setting.label.startsWith("clusterjar."));
        String replaced = message.replaceAll(
                        "\\b(config|sentinelConfig)\\(\"([\\w-]+)\", (?:\"(\\w*)\"|(\\.\\.))\\)",
                        hasProperties ? "clusterjar.$1.$2=$3$4" : "$1 = \"$2=$3$4\"")
                .replace("password(..)", hasProperties ? "clusterjar.password" : "the attribute password");
        return hasProperties ? replaced : replaced.replace(" tls()", " tls = true");
    }

    /** Replaces the option names in a builder's error about a combination of options. Other errors are unchanged. */
    public IllegalArgumentException withLabels(IllegalArgumentException error) {
        String message = " " + error.getMessage();
        if (get(message.split("[= ]", 3)[1]) == null) {
            return error;
        }
        for (Setting<?> setting : settings) {
            message = message.replace(" " + setting.option.name() + "=", " " + setting.label + "=");
        }
        return new IllegalArgumentException(message.substring(1), error);
    }

    /** Validates the settings without starting nodes or running customizers. */
    public void validate() {
        DeploymentBuilder<?> builder = builder();
        // A customizer may select the version that accepts the parameters.
        if (mode == DeploymentMode.SENTINEL && (customizers.isEmpty() || get("config") == null) && !hasFiles()) {
            builder.spec();
        }
    }

    /**
     * Returns true if the deployment can be started at any time: it has no customizers, fixed ports, external
     * servers or files, which a test may still have to write.
     */
    public boolean isIndependent() {
        NodeEngine engine = get("engine") instanceof NodeEngine set ? set : EngineOptions.DEFAULT.resolve();
        return customizers.isEmpty() && fixedPorts().isEmpty() && engine != NodeEngine.EXTERNAL && !hasFiles();
    }

    private boolean hasFiles() {
        return settings.stream().anyMatch(setting -> setting.option.type() == OptionType.FILES);
    }

    /** Returns the ports that an annotation assigns to nodes and sentinels. */
    public List<Integer> fixedPorts() {
        List<Integer> fixed = new ArrayList<>();
        if (get("ports") instanceof List<?> ports) {
            long nodes = count("masters", 1) * (1L + count("replicas", 0));
            ports.forEach(port -> fixed.addAll(consecutive((Integer) port, ports.size() == 1 ? nodes : 1)));
        }
        if (get("sentinelPort") instanceof Integer first) {
            fixed.addAll(consecutive(first, count("sentinels", 1)));
        }
        return fixed;
    }

    private int count(String name, int fallback) {
        Object value = get(name);
        return value instanceof List<?> names ? names.size() : value instanceof Integer count ? count : fallback;
    }

    private static List<Integer> consecutive(int first, long count) {
        return IntStream.rangeClosed(Math.max(first, 0), (int) Math.min(first + count - 1, Address.MAX_PORT))
                .boxed()
                .toList();
    }
}
