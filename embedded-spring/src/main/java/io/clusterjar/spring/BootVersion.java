package io.clusterjar.spring;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringBootVersion;

/**
 * A version of Spring Boot, and the differences that matter here.
 *
 * @param name the version, or null without Spring Boot, which counts as the newest version
 */
record BootVersion(@Nullable String name) {
    private static final Pattern NUMBERS = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})");

    /** The version on the class path. */
    static final BootVersion CURRENT = new BootVersion(
            OptionalTypes.has("org.springframework.boot.SpringBootVersion") ? SpringBootVersion.getVersion() : null);

    /** Throws if this version is too old, so that the application does not keep using its own Redis. */
    void requireSupported() {
        if (isBefore(2, 7)) {
            throw new IllegalStateException(
                    "clusterjar-spring requires Spring Boot 2.7 or later, but found Spring Boot " + name
                            + ". Upgrade it, or start the deployment with a builder and set spring.redis.* yourself");
        }
    }

    /** Throws if this version would generate code for the placeholders of {@link AotPlaceholders}. */
    void requireAotSupport() {
        if (isBefore(3, 4)) {
            throw new IllegalStateException("Processing an application with clusterjar.enabled=true ahead of time"
                    + " requires Spring Boot 3.4 or later, but found Spring Boot " + name);
        }
    }

    /** Returns the prefix of the Redis properties, with its final dot. */
    String redisPrefix() {
        return isBefore(3, 0) ? "spring.redis." : "spring.data.redis.";
    }

    /** Returns true if there are SSL bundles, and {@code ssl} is a group of properties instead of a flag. */
    boolean hasSslBundles() {
        return !isBefore(3, 1);
    }

    /** Returns true if the auto-configured connection factory takes its SSL bundle from the connection details. */
    boolean hasSslBundleInDetails() {
        return !isBefore(3, 5);
    }

    /** Returns true if the property {@code lettuce.read-from} exists. */
    boolean hasReadFromProperty() {
        return !isBefore(3, 5);
    }

    /** Returns a type of the Redis auto-configuration by its simple name, or null if there is none. */
    @Nullable
    Class<?> redisType(String simpleName) {
        return OptionalTypes.find((isBefore(4, 0)
                        ? "org.springframework.boot.autoconfigure.data.redis."
                        : "org.springframework.boot.data.redis.autoconfigure.")
                + simpleName);
    }

    /** Returns the connection details interface, or null before Spring Boot 3.1 and without Redis support. */
    @Nullable
    Class<?> detailsType() {
        return redisType(isBefore(4, 0) ? "RedisConnectionDetails" : "DataRedisConnectionDetails");
    }

    /** Returns the class to which the Redis properties are bound, or null without Redis support. */
    @Nullable
    Class<?> propertiesType() {
        return redisType(isBefore(4, 0) ? "RedisProperties" : "DataRedisProperties");
    }

    private boolean isBefore(int major, int minor) {
        Matcher numbers = NUMBERS.matcher(name == null ? "" : name);
        if (!numbers.lookingAt()) {
            return false;
        }
        int ownMajor = Integer.parseInt(numbers.group(1));
        return ownMajor < major || (ownMajor == major && Integer.parseInt(numbers.group(2)) < minor);
    }
}
