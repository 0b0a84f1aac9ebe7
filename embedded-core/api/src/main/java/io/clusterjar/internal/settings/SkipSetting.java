package io.clusterjar.internal.settings;

import org.jspecify.annotations.Nullable;

/** The property that sets whether clock advances skip idle time, for deployments whose builder does not. */
public final class SkipSetting {
    /** The name of the property. */
    public static final String PROPERTY = "clusterjar.skip-idle-time";

    private SkipSetting() {}

    /**
     * Reads {@value #PROPERTY}, which is true by default.
     *
     * @param configured the value in a framework's configuration; if null or blank, the system property or environment
     *     variable applies
     * @throws IllegalArgumentException if the value is invalid
     */
    public static boolean isEnabled(@Nullable String configured) {
        String value = configured == null || configured.isBlank() ? SystemSettings.find(PROPERTY) : configured;
        if (value == null || value.strip().equalsIgnoreCase("true")) {
            return true;
        }
        if (value.strip().equalsIgnoreCase("false")) {
            return false;
        }
        throw new IllegalArgumentException(PROPERTY + "=" + value.strip() + " is not one of [true, false]");
    }
}
