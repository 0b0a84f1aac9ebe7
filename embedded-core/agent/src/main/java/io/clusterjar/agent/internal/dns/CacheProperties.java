package io.clusterjar.agent.internal.dns;

import io.clusterjar.agent.internal.process.Task;
import io.clusterjar.agent.internal.rewrite.Rules;
import java.security.Security;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The security properties {@code networkaddress.cache.*} that one process has set. They hide the JVM's values, and
 * reach no other process or seed. All other security properties belong to the JVM.
 */
public final class CacheProperties {
    static final String PREFIX = "networkaddress.cache.";

    private final Map<String, String> values = new HashMap<>();

    private CacheProperties() {}

    public static void register(Rules rules) {
        String string = "Ljava/lang/String;";
        String security = "java/security/Security.";
        rules.redirect(security + "getProperty(" + string + ")" + string, CacheProperties.class, "getProperty");
        rules.redirect(security + "setProperty(" + string + string + ")V", CacheProperties.class, "setProperty");
    }

    public static @Nullable String getProperty(String key) {
        CacheProperties own = ownerOf(key);
        String value = own == null ? null : own.values.get(key);
        return value == null ? Security.getProperty(key) : value.trim();
    }

    public static void setProperty(String key, String value) {
        CacheProperties own = ownerOf(key);
        if (own == null) {
            Security.setProperty(key, value);
        } else {
            own.values.put(key, Objects.requireNonNull(value));
        }
    }

    private static @Nullable CacheProperties ownerOf(String key) {
        Task task = Task.running();
        return task == null || !key.startsWith(PREFIX)
                ? null
                : task.process().attachment(CacheProperties.class, _ -> new CacheProperties());
    }
}
