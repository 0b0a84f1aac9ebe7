package io.clusterjar.config;

import io.clusterjar.base.Spelling;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Parameters by name. */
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

    /** The parameter called {@code name}, in either case and by its older name too, or null. */
    public static @Nullable ConfigKey find(String name) {
        ConfigKey key = BY_NAME.get(name);
        return key != null ? key : BY_NAME.get(name.toLowerCase(Locale.ROOT));
    }

    /** Returns true for a directive of older versions that Redis ignores at startup. {@code CONFIG} does not know it. */
    public static boolean isDeprecated(String name) {
        return DEPRECATED.contains(name.toLowerCase(Locale.ROOT));
    }

    /** What to say of a name that no parameter has; with the name that it is most likely a slip of, if one is near. */
    static String unknown(String wrong) {
        String lower = wrong.toLowerCase(Locale.ROOT);
        String other = otherDirective(lower);
        if (other != null) {
            return wrong + " is not supported: " + other;
        }
        List<String> names =
                Arrays.stream(ConfigKey.values()).map(ConfigKey::configName).toList();
        String meant = Spelling.nearest(lower, names);
        return "Unknown parameter " + wrong + (meant == null ? "" : "; did you mean " + meant + "?");
    }

    /** Why a directive is refused that is no parameter, but that files for {@code redis-server} may hold. */
    private static @Nullable String otherDirective(String name) {
        return switch (name) {
            case "loadmodule" -> "modules cannot be loaded";
            case "include" -> "set the parameters of the included file directly";
            default -> null;
        };
    }
}
