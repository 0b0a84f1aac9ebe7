package io.clusterjar.spring;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.List;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.platform.commons.support.AnnotationSupport;
import org.springframework.test.context.junit.jupiter.SpringExtension;

/**
 * Fails a Jupiter test that has one of our annotations, but does not run with Spring. A separate annotation for the same
 * reason as {@link LocksContext}.
 */
@Target(ElementType.ANNOTATION_TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(RequiresSpring.Check.class)
@interface RequiresSpring {
    /** Looks for Spring's extension in the annotations, and for its state in case it was registered in another way. */
    final class Check implements BeforeEachCallback {
        @Override
        public void beforeEach(ExtensionContext context) {
            Class<?> testClass = context.getRequiredTestClass();
            if (context.getStore(Namespace.create(SpringExtension.class)).get(testClass) == null
                    && context.getRequiredTestInstances().getAllInstances().stream()
                            .noneMatch(Check::declaresSpring)) {
                throw new ExtensionConfigurationException("The annotations of io.clusterjar.spring have no effect in "
                        + testClass.getName() + ", because it is not a Spring test. Add @SpringBootTest, or use"
                        + " @RedisCluster, @RedisStandalone, @RedisSentinel and @RedisChaos of clusterjar-junit5");
            }
        }

        private static boolean declaresSpring(Object instance) {
            return AnnotationSupport.findRepeatableAnnotations(instance.getClass(), ExtendWith.class).stream()
                    .anyMatch(annotation -> List.of(annotation.value()).contains(SpringExtension.class));
        }
    }
}
