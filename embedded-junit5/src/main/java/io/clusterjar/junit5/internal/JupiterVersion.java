package io.clusterjar.junit5.internal;

import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/** The JUnit versions that this module requires, each detected by a class that it added. */
public enum JupiterVersion {
    MINIMUM("5.12", "parallel.ResourceLocksProvider"),
    V5_13("5.13", "extension.ExtensionContext$StoreScope");

    private final String number;
    private final boolean available;

    JupiterVersion(String number, String addedClass) {
        this.number = number;
        this.available = Libraries.hasClass(Extension.class, "org.junit.jupiter.api." + addedClass);
    }

    /** Throws if the class path has a version that this module does not support. */
    public static void requireSupported() {
        MINIMUM.requireFor("clusterjar");
    }

    /** Returns true if the class path has this version or a later one. */
    public boolean isAvailable() {
        return available;
    }

    /** Throws if the class path has an older version than a feature needs. */
    public void requireFor(String feature) {
        if (!available) {
            String found = Extension.class.getPackage().getImplementationVersion();
            throw new ExtensionConfigurationException(feature + " requires JUnit " + number
                    + " or later, but the class path has " + (found == null ? "an older version" : "JUnit " + found)
                    + "; upgrade org.junit.jupiter:junit-jupiter");
        }
    }
}
