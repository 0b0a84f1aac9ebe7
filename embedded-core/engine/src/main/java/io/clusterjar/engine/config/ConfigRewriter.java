package io.clusterjar.engine.config;

import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.QuotedText;
import java.util.ArrayList;
import java.util.List;

/**
 * Implements {@code CONFIG REWRITE}. Comments and the order of lines are preserved, and parameters that differ from the
 * Redis defaults are appended. Values are written in ASCII, quoted where necessary. Other lines are copied byte for
 * byte.
 */
public final class ConfigRewriter {
    private ConfigRewriter() {}

    /** Returns {@code text} updated with the current values and the given user directives. */
    public static String rewrite(ServerConfig config, String text, List<String> users) {
        return rewrite(config, text, users, false);
    }

    /** Like {@link #rewrite}, but also writes parameters that have their default value. */
    public static String rewriteAll(ServerConfig config, String text, List<String> users) {
        return rewrite(config, text, users, true);
    }

    private static String rewrite(ServerConfig config, String text, List<String> users, boolean all) {
        ParameterSet parameters = config.parameters();
        StringBuilder rewritten = new StringBuilder(text.length() + 256);
        List<ConfigKey> written = new ArrayList<>();
        boolean signed = false;
        for (String line : text.lines().toList()) {
            String trimmed = line.strip();
            signed |= trimmed.equals(ConfigSource.SIGNATURE);
            if (nameOf(trimmed).equalsIgnoreCase(ServerConfig.USER)
                    || (config.hasModules() && config.modules().find(nameOf(trimmed)) != null)) {
                continue;
            }
            ConfigKey key = trimmed.isEmpty() || trimmed.startsWith("#") ? null : parameters.find(nameOf(trimmed));
            if (key == null) {
                rewritten.append(line).append('\n');
            } else if (!written.contains(key)) {
                written.add(key);
                append(rewritten, config, key);
            }
        }
        for (ConfigKey key : parameters.keys()) {
            if (!written.contains(key)
                    && !isOmitted(config, key)
                    && (all || !config.text(key).equals(parameters.defaultText(key)))) {
                if (!signed) {
                    rewritten.append(ConfigSource.SIGNATURE).append('\n');
                    signed = true;
                }
                append(rewritten, config, key);
            }
        }
        List<String> appended = moduleLines(config, all);
        appended.addAll(users);
        for (String line : appended) {
            if (!signed) {
                rewritten.append(ConfigSource.SIGNATURE).append('\n');
                signed = true;
            }
            rewritten.append(line).append('\n');
        }
        return rewritten.toString();
    }

    private static List<String> moduleLines(ServerConfig config, boolean all) {
        List<String> lines = new ArrayList<>();
        if (config.hasModules()) {
            for (ModuleParameter parameter : config.modules().parameters()) {
                String value = config.modules().text(parameter);
                if (all
                        || !value.equals(parameter.defaultValue())
                        || config.modules().isSetByArgument(parameter)) {
                    lines.add(parameter.name() + " " + quote(value));
                }
            }
        }
        return lines;
    }

    private static String nameOf(String line) {
        int end = 0;
        while (end < line.length() && !Character.isWhitespace(line.charAt(end))) {
            end++;
        }
        return line.substring(0, end);
    }

    /** Omits {@code replicaof} on a master, and in cluster mode, where {@code nodes.conf} records the role. */
    private static boolean isOmitted(ServerConfig config, ConfigKey key) {
        return key == ConfigKey.REPLICAOF && (config.text(key).isEmpty() || config.flag(ConfigKey.CLUSTER_ENABLED));
    }

    private static void append(StringBuilder text, ServerConfig config, ConfigKey key) {
        if (isOmitted(config, key)) {
            return;
        }
        String value = config.fileText(key);
        List<String> args = ConfigValueCodec.splitArgs(value);
        int step = key == ConfigKey.SAVE ? 2 : key == ConfigKey.CLIENT_OUTPUT_BUFFER_LIMIT ? 4 : 0;
        if (step == 0 || args.isEmpty()) {
            text.append(key.configName()).append(' ');
            text.append(key.multi() && !value.isEmpty() ? value : quote(value)).append('\n');
            return;
        }
        for (int i = 0; i < args.size(); i += step) {
            text.append(key.configName()).append(' ');
            text.append(String.join(" ", args.subList(i, i + step))).append('\n');
        }
    }

    private static String quote(String value) {
        boolean plain = !value.isEmpty();
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            plain &= c > ' ' && c < 127 && c != '"' && c != '\\' && c != '\'';
        }
        return plain ? value : QuotedText.of(Bytes.latin1(value)); // escaping keeps a multi-line value on one line
    }
}
