package io.clusterjar.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.ClassTemplate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A test class beside a real server, or several: it runs once for each, and its constructor and its methods may have a
 * {@link RealRedis} as parameter, and an {@code EmbeddedRedis} of the same options. Both are the same for all tests,
 * started when first asked for and stopped after the last. Beside a server that is missing, its tests are skipped and
 * say so, or fail ({@link RealServer}).
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ClassTemplate
@Tag("comparison")
@ExtendWith(BesideRedisExtension.class)
public @interface BesideRedis {
    /** Further words of the server's command line, as in {@code "--hz 100"}. */
    String value() default "";

    /** Which servers. What 7.2 does is what we do; others are asked where a node has to get on with them. */
    RealServer[] servers() default RealServer.REDIS_7_2;
}
