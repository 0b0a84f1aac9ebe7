package io.clusterjar.spring;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.TestContextAnnotationUtils;

/** Finds this package's annotations on test classes. Registered in {@code META-INF/spring.factories}. */
final class DeploymentContextCustomizerFactory implements ContextCustomizerFactory {
    @Override
    public @Nullable ContextCustomizer createContextCustomizer(
            Class<?> testClass, List<ContextConfigurationAttributes> configAttributes) {
        SpringVersions.onClassPath().requireSupported();
        DeploymentAnnotation annotation =
                DeploymentAnnotation.find(testClass, TestContextAnnotationUtils::findMergedAnnotation);
        if (annotation == null) {
            return null;
        }
        DeploymentPreloader.INSTANCE.preload(annotation.declared());
        return new DeploymentContextCustomizer(annotation.declared(), annotation.defaults());
    }
}
