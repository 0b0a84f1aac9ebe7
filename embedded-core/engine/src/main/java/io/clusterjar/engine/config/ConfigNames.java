package io.clusterjar.engine.config;

import io.clusterjar.engine.util.Spelling;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Looks up the parameters of all versions by name. */
public final class ConfigNames {
    private static final Map<String, ConfigKey> BY_NAME = byName();

    private static final Set<String> DEPRECATED =
            Set.of("list-max-ziplist-entries", "list-max-ziplist-value", "lua-replicate-commands");

    private ConfigNames() {}

    private static Map<String, ConfigKey> byName() {
        Map<String, ConfigKey> map = new HashMap<>(512);
        for (ConfigKey key : ConfigKey.values()) {
            map.put(key.configName(), key);
            String alias = key.alias();
            if (alias != null) {
                map.put(alias, key);
            }
        }
        return map;
    }

    /** Returns the parameter with this name or alias, ignoring case, or null. */
    public static @Nullable ConfigKey find(String name) {
        ConfigKey key = BY_NAME.get(name);
        return key != null ? key : BY_NAME.get(name.toLowerCase(Locale.ROOT));
    }

    /** Returns true for an obsolete directive that is retired in all versions. */
    static boolean isDeprecated(String name) {
        return DEPRECATED.contains(name.toLowerCase(Locale.ROOT));
    }

    /** Returns the error message for an unknown parameter, with a spelling suggestion if there is one. */
    static String unknownMessage(String input, List<ConfigKey> known) {
        String lower = input.toLowerCase(Locale.ROOT);
        String reason = unsupportedReason(lower);
        if (reason != null) {
            return input + " is not supported: " + reason;
        }
        List<String> names = known.stream().map(ConfigKey::configName).toList();
        String suggestion = Spelling.nearest(lower, names);
        return "Unknown parameter " + input + (suggestion == null ? "" : "; did you mean " + suggestion + "?");
    }

    /** Returns the reason why a {@code redis.conf} directive other than a parameter is unsupported, or null. */
    private static @Nullable String unsupportedReason(String name) {
        return switch (name) {
            case "include" -> "use configFile(..), or set the parameters of the included file directly";
            default -> Modules.hasParameter(name) ? moduleReason(KnownModule.ofParameter(name)) : null;
        };
    }

    private static String moduleReason(@Nullable KnownModule module) {
        if (module == null) {
            return "it is a module's parameter, and native modules cannot be loaded";
        }
        return "it is a parameter of the " + module.title() + " module, which is not loaded";
    }
}
