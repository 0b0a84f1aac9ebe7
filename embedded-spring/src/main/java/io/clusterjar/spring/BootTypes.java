package io.clusterjar.spring;

import org.jspecify.annotations.Nullable;

/** The types of the Redis auto-configuration, which Spring Boot 4 has moved. Each is null without Redis support. */
final class BootTypes {
    private static final String BOOT_3 = "org.springframework.boot.autoconfigure.data.redis.";
    private static final String BOOT_4 = "org.springframework.boot.data.redis.autoconfigure.";

    private BootTypes() {}

    /** Returns a type that has the same simple name in both versions. */
    static @Nullable Class<?> named(String simpleName) {
        return find(simpleName, simpleName);
    }

    static @Nullable Class<?> connectionDetails() {
        return find("DataRedisConnectionDetails", "RedisConnectionDetails");
    }

    /** Returns the class to which the Redis properties are bound. */
    static @Nullable Class<?> properties() {
        return find("DataRedisProperties", "RedisProperties");
    }

    private static @Nullable Class<?> find(String inBoot4, String inBoot3) {
        Class<?> type = OptionalTypes.find(BOOT_4 + inBoot4);
        return type != null ? type : OptionalTypes.find(BOOT_3 + inBoot3);
    }
}
