package io.clusterjar.junit5;

import io.clusterjar.ServerVersion;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs a test method once per server version. Use it instead of {@code @Test}, on a method or in a class that has
 * {@link RedisCluster}, {@link RedisStandalone} or {@link RedisSentinel}.
 *
 * <pre>{@code
 * @RedisCluster
 * class CartTest {
 *     @ForEachServerVersion
 *     void keepsCarts(RedisClusterClient jedis, ServerVersion version) { ... }
 * }
 * }</pre>
 *
 * <p>Each version is a separate test, named like {@code valkey-9.1}, with a new deployment that has the other
 * attributes of the nearest deployment annotation. The version of that annotation and the system property
 * {@value ServerVersion#PROPERTY} do not apply. A {@link ServerVersion} parameter receives the current version.
 *
 * <p>This annotation cannot be combined with another test template, such as {@code @ParameterizedTest} or
 * {@link SimulatedCluster}. It does not work with {@code @RegisterExtension} fields or Spring contexts. A class with
 * fixed ports needs {@code lifecycle = PER_METHOD}.
 *
 * @since 0.1.0
 */
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@TestTemplate
@ExtendWith(ServerVersionTemplate.class)
@SuppressWarnings("exports") // only JUnit instantiates the extension
public @interface ForEachServerVersion {
    /** The versions, in order. The default is all versions. */
    ServerVersion[] value() default {};
}
