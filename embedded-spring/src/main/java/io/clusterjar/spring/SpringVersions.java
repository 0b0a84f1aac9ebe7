package io.clusterjar.spring;

import java.lang.module.ModuleDescriptor.Version;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringBootVersion;

/** The versions of Spring's projects. A version is null if its project is absent, or if it is unknown. */
record SpringVersions(
        @Nullable String boot,
        @Nullable String framework,
        @Nullable String dataRedis) {
    static SpringVersions onClassPath() {
        return new SpringVersions(
                OptionalTypes.has("org.springframework.boot.SpringBootVersion") ? SpringBootVersion.getVersion() : null,
                inManifest("org.springframework.core.SpringVersion", "spring-core"),
                inManifest(ClientPostProcessor.FACTORY_TYPE, "Spring Data Redis"));
    }

    /**
     * Throws if a version is too old. Call it first: an older Spring fails on this module's class files or on a missing
     * method, even in a context without a deployment. Spring Boot comes first, because it selects the other versions.
     */
    void requireSupported() {
        require("Spring Boot", "3.5.5", boot);
        require("Spring Framework", "6.2", framework);
        require("Spring Data Redis", "3.5", dataRedis);
    }

    /** Throws if Jupiter is too old. Only for a test that Jupiter runs: JUnit 4 can have any version beside it. */
    static void requireSupportedJupiter() {
        require("JUnit", "5.12", inManifest("org.junit.jupiter.api.Test", "junit-jupiter-api"));
    }

    private static void require(String project, String minimum, @Nullable String found) {
        if (found != null && Version.parse(found).compareTo(Version.parse(minimum)) < 0) {
            throw new IllegalStateException("clusterjar-spring requires " + project + " " + minimum
                    + " or later, but the class path has " + project + " " + found + "; upgrade it");
        }
    }

    /** Compares the title, because the manifest of a shaded jar has the version of the application. */
    static @Nullable String inManifest(String className, String title) {
        Class<?> type = OptionalTypes.find(className);
        return type != null && title.equals(type.getPackage().getImplementationTitle())
                ? type.getPackage().getImplementationVersion()
                : null;
    }
}
