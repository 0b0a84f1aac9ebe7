package io.clusterjar.engine.site;

import io.clusterjar.engine.config.ServerConfig;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The field with its modules that a node appends to its status for the drivers, after the slots. */
public final class ModuleStatus {
    private static final String PREFIX = " modules=";

    private ModuleStatus() {}

    /** Returns the field with its leading space. */
    static String format(ServerConfig config) {
        return config.hasModules() ? PREFIX + String.join(",", config.modules().ids()) : PREFIX;
    }

    /** Returns the sorted IDs of the modules, or throws an {@link IllegalArgumentException}. */
    public static Set<String> parse(String status) {
        int start = status.indexOf(PREFIX);
        if (start < 0) {
            throw new IllegalArgumentException("the status lacks the field" + PREFIX);
        }
        String field = status.substring(start + PREFIX.length()).split(" ", 2)[0];
        return field.isEmpty() ? Set.of() : new TreeSet<>(List.of(field.split(",", -1)));
    }
}
