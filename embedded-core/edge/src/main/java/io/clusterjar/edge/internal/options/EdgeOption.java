package io.clusterjar.edge.internal.options;

import io.clusterjar.edge.EdgeRedisBuilder;
import java.util.Locale;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * An option of an edge machine: the property {@code clusterjar.edge.NAME} and the flag {@code --NAME}.
 *
 * @param owner the option that must also be set, or null
 * @param method the method of the builder or of {@code Upstream} that receives the value
 * @param setter calls the builder if the option is set; null if the setter of another option reads the value
 */
public record EdgeOption(
        String name,
        Kind kind,
        @Nullable String owner,
        String method,
        String description,
        @Nullable BiConsumer<EdgeRedisBuilder, EdgeDescription.Value> setter) {

    /** The syntax of a value. */
    public enum Kind {
        TEXT,
        NUMBER,
        FLAG,
        PATH,
        ADDRESS,
        /** Text that no message may contain. The option {@code NAME-file} is the alternative. */
        SECRET,
        /** Words, which can also be separated by commas. */
        WORDS,
        PATHS,
        /** Redis parameters, each as {@code name=value}. */
        PARAMETERS;

        /** Returns true if the option has any number of values. */
        public boolean isRepeatable() {
            return this == WORDS || this == PATHS || this == PARAMETERS;
        }
    }

    public String property() {
        return "clusterjar.edge." + name;
    }

    /** Returns the flag. In every command, {@code --version} is the version of the tool. */
    public String flag() {
        return name.equals("version") ? "--server-version" : "--" + name;
    }

    /** Returns the environment variable, in the spelling that Spring Boot binds to the property. */
    public String variable() {
        return property().replace('.', '_').replace('-', '_').toUpperCase(Locale.ROOT);
    }
}
