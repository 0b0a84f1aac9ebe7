package io.clusterjar.frameworks;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * A Redis client library that the user supplies, with its minimum version. Check a library only before you create or
 * change one of its clients, so that a project can keep an old version that clusterjar never uses. Each method takes any
 * class of the library, and reads one small resource.
 */
public enum RedisLibrary {
    JEDIS("Jedis", "redis.clients", "jedis", 6, 0),
    LETTUCE("Lettuce", "io.lettuce", "lettuce-core", 6, 6),
    REDISSON("Redisson", "org.redisson", "redisson", 3, 52);

    private final String title;
    private final String group;
    private final String artifact;
    private final int minimumMajor;
    private final int minimumMinor;

    RedisLibrary(String title, String group, String artifact, int minimumMajor, int minimumMinor) {
        this.title = title;
        this.group = group;
        this.artifact = artifact;
        this.minimumMajor = minimumMajor;
        this.minimumMinor = minimumMinor;
    }

    /**
     * Checks the version on the class path. An unknown version passes.
     *
     * @throws IllegalStateException if it is older than the minimum
     */
    public void requireSupported(Class<?> member) {
        String version = version(member);
        if (version != null && isTooOld(version)) {
            throw new IllegalStateException(requirement() + ", but the class path has " + title + " " + version
                    + "; upgrade " + group + ":" + artifact);
        }
    }

    /** Returns a text such as "clusterjar requires Jedis 6.0 or later". */
    public String requirement() {
        return "clusterjar requires " + title + " " + minimumMajor + "." + minimumMinor + " or later";
    }

    /** Returns the name and the version on the class path, such as "Jedis 6.0.0". */
    public String describe(Class<?> member) {
        String version = version(member);
        return title + " " + (version == null ? "of an unknown version" : version);
    }

    boolean isTooOld(String version) {
        String[] parts = version.replace('-', '.').split("\\.");
        try {
            int major = Integer.parseInt(parts[0]);
            return major < minimumMajor
                    || (major == minimumMajor && parts.length > 1 && Integer.parseInt(parts[1]) < minimumMinor);
        } catch (NumberFormatException _) {
            return false; // A private build can have any version.
        }
    }

    /** Jedis' manifest states no version, and that of a shaded jar states the application's. */
    private @Nullable String version(Class<?> member) {
        String resource = "META-INF/maven/" + group + "/" + artifact + "/pom.properties";
        try (InputStream in = member.getClassLoader().getResourceAsStream(resource)) {
            if (in == null) {
                return null;
            }
            Properties pom = new Properties();
            pom.load(in);
            return pom.getProperty("version");
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to read the version of " + title + " from " + resource, e);
        }
    }
}
