package io.clusterjar.engine.config;

import io.clusterjar.engine.profile.LaterRelease;
import java.util.List;
import java.util.Optional;

/** A setting of a parameter that only a {@link LaterRelease} has. At its default, leaving it out changes nothing. */
public record LaterDirective(String name, String value, LaterRelease release) {
    /** The one such parameter that an edge machine implements. Its default is {@code yes} there, as in Redis. */
    public static final String BUS_PROTECTION = "cluster-bus-port-protected-mode";

    /** Returns true if the last setting of {@link #BUS_PROTECTION} on an edge machine is {@code no}. */
    public static boolean allowsOpenBus(ServerConfig config) {
        List<String> passed = config.imported().passed();
        return passed.lastIndexOf(BUS_PROTECTION + " no") > passed.lastIndexOf(BUS_PROTECTION + " yes");
    }

    /** Returns the setting if a later release has added the parameter. */
    public static Optional<LaterDirective> of(String name, String value) {
        return LaterRelease.ofDirective(name).map(release -> new LaterDirective(name, value, release));
    }

    boolean isDefault() {
        return switch (defaultValue()) {
            case "*" -> true;
            case "0" -> value.matches("(?i)0[kmg]?b?");
            // Redis 8.10 and Valkey 9.2 have this name, with a level and with a switch.
            default ->
                defaultValue().equalsIgnoreCase(value)
                        || (name.equalsIgnoreCase("repl-compression") && value.equals("0"));
        };
    }

    private String defaultValue() {
        return release.defaultOf(name).orElseThrow();
    }

    /**
     * Returns the reason why the setting is not applied.
     *
     * @throws IllegalArgumentException if the setting would have an effect
     */
    public String reasonToSkip() {
        if (!isDefault()) {
            throw new IllegalArgumentException(name + " needs " + release + ", which clusterjar does not emulate."
                    + " Remove the line" + (defaultValue().isEmpty() ? "" : ", or set it to " + defaultValue()));
        }
        return "a parameter of " + release + ", which has no effect with this value";
    }
}
