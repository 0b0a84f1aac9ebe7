package io.clusterjar.server;

import io.clusterjar.engine.profile.ServerProfile;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The server version that the command line selects. It is read first, because it determines the valid directives.
 *
 * @param otherArgs the command line without this option
 */
record VersionOption(ServerProfile profile, List<String> otherArgs) {
    private static final String OPTION = "--server-version";
    private static final String PROPERTY = "clusterjar.version";
    private static final String VARIABLE = "CLUSTERJAR_VERSION";

    /**
     * Reads the option, or else the system property, or else the environment variable.
     *
     * @throws IllegalArgumentException if the version is missing or unknown
     */
    static VersionOption parse(List<String> args) {
        List<String> others = new ArrayList<>();
        ServerProfile selected = null;
        for (Iterator<String> remaining = args.iterator(); remaining.hasNext(); ) {
            String arg = remaining.next();
            if (arg.equals(OPTION)) {
                selected = find(OPTION, remaining.hasNext() ? remaining.next() : "");
            } else if (arg.startsWith(OPTION + "=")) {
                selected = find(OPTION, arg.substring(OPTION.length() + 1));
            } else {
                others.add(arg);
            }
        }
        if (selected == null) {
            selected = findIfSet(PROPERTY, System.getProperty(PROPERTY));
        }
        if (selected == null) {
            selected = findIfSet(VARIABLE, System.getenv(VARIABLE));
        }
        return new VersionOption(selected == null ? ServerProfile.REDIS_7_2 : selected, List.copyOf(others));
    }

    private static @Nullable ServerProfile findIfSet(String setting, @Nullable String name) {
        return name == null || name.isBlank() ? null : find(setting, name);
    }

    private static ServerProfile find(String setting, String name) {
        for (ServerProfile profile : ServerProfile.values()) {
            if (profile.id().equalsIgnoreCase(name.strip()) || profile.name().equalsIgnoreCase(name.strip())) {
                return profile;
            }
        }
        throw new IllegalArgumentException(setting + "=" + name + " is not one of "
                + Arrays.stream(ServerProfile.values()).map(ServerProfile::id).toList());
    }
}
