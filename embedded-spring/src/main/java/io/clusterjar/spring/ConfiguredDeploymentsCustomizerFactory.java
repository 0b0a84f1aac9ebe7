package io.clusterjar.spring;

import java.util.List;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;

/**
 * Adds {@link ConfiguredDeployments} to every test context, with or without Spring Boot. Registered in
 * {@code META-INF/spring.factories}.
 */
final class ConfiguredDeploymentsCustomizerFactory implements ContextCustomizerFactory {
    @Override
    public ContextCustomizer createContextCustomizer(
            Class<?> testClass, List<ContextConfigurationAttributes> configAttributes) {
        AnnotationCheck.requireListeners(testClass);
        return new Customizer();
    }

    /** All instances are equal, so this does not affect context caching. */
    private record Customizer() implements ContextCustomizer {
        @Override
        public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration merged) {
            context.addBeanFactoryPostProcessor(new ConfiguredDeployments(context, ConfiguredDeployments.Mode.TEST));
        }
    }
}
