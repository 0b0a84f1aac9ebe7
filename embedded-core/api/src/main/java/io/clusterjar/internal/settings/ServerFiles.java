package io.clusterjar.internal.settings;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.internal.settings.ConfigFile.Directive;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The configuration files of a node or sentinel as they are written, without the builder's options.
 *
 * @param name the locations of the top-level files, or empty if there are none
 * @param parameters resolves the names and aliases of parameters
 * @param roots the top-level file of each directive
 */
record ServerFiles(String name, List<Directive> directives, ServerConfig parameters, Map<Directive, ConfigFile> roots) {
    boolean isLoaded() {
        return !name.isEmpty();
    }

    /** Returns the line that determines a parameter, or null if there is none or its value is empty. */
    @Nullable
    Directive last(ConfigKey key) {
        Directive last = null;
        for (Directive directive : directives) {
            last = parameters.find(directive.name()) == key ? directive : last;
        }
        return last == null || last.argument(0).isEmpty() ? null : last;
    }

    /** Returns the line that determines a parameter if it has this value, or else null. */
    @Nullable
    Directive withValue(ConfigKey key, String value) {
        Directive line = last(key);
        return line != null && line.argument(0).equalsIgnoreCase(value) ? line : null;
    }

    /** Returns the file that a line names, or null if it is missing. */
    @Nullable
    UserFile find(Directive line) {
        return Objects.requireNonNull(roots.get(line)).find(line);
    }

    boolean hasTlsPort() {
        return last(ConfigKey.TLS_PORT) != null && withValue(ConfigKey.TLS_PORT, "0") == null;
    }

    /** Returns the line {@code port 0} if the server accepts only TLS connections, or else null. */
    @Nullable
    Directive tlsOnly() {
        return hasTlsPort() ? withValue(ConfigKey.PORT, "0") : null;
    }

    /** Returns the value of {@link io.clusterjar.engine.config.ImportedFiles.Origins#lines}. */
    Map<String, String> linesBySubject(@Nullable UserFile aclFile) {
        Map<String, String> lines = new HashMap<>();
        for (Directive line : directives) {
            ConfigKey key = parameters.find(line.name());
            String subject = switch (line.name()) {
                case "user" -> "user " + line.argument(0);
                case "rename-command" -> "rename-command " + lowerCase(line.argument(0));
                case "sentinel" -> sentinelSubject(line);
                default -> key == null ? line.name() : key.configName();
            };
            lines.put(subject, line.masked());
        }
        List<String> users =
                aclFile == null ? List.of() : ConfigFile.text(aclFile).lines();
        for (int i = 0; i < users.size(); i++) {
            String[] words = Bytes.fromByteString(users.get(i)).strip().split(" +", 3);
            if (words.length > 1 && words[0].equals("user")) {
                lines.put("user " + words[1], aclFile + ":" + (i + 1) + ": user " + words[1] + " ***");
            }
        }
        return lines;
    }

    private static String sentinelSubject(Directive line) {
        String option = lowerCase(line.argument(0));
        if (option.equals("rename-command")) {
            return "sentinel rename-command " + line.argument(1) + " " + lowerCase(line.argument(2));
        }
        return "sentinel " + option + (line.line().arguments().size() > 2 ? " " + line.argument(1) : "");
    }

    private static String lowerCase(String text) {
        return text.toLowerCase(Locale.ROOT);
    }
}
