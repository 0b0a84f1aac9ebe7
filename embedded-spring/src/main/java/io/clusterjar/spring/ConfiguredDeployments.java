package io.clusterjar.spring;

import io.clusterjar.RedisDeployment;
import io.clusterjar.frameworks.FrameworkDefaults;
import java.lang.annotation.Annotation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;

/**
 * Connects the application to the deployment that its configuration classes declare, either with an annotation of this
 * package, as a {@code @ServiceConnection} bean or as an edge machine. Runs after all bean definitions and property
 * sources are loaded, and therefore also completes the connection to a deployment that was started earlier.
 */
record ConfiguredDeployments(ConfigurableApplicationContext context, Mode mode) implements BeanFactoryPostProcessor {
    /** Named, because {@code spring-boot-testcontainers} is not a dependency. */
    private static final String SERVICE_CONNECTION =
            "org.springframework.boot.testcontainers.service.connection.ServiceConnection";

    /** How the context was started. */
    enum Mode {
        /** By Spring's test framework. An annotation on the test class takes precedence. */
        TEST,
        /** By {@code SpringApplication}. The addresses are logged. */
        APPLICATION,
        /** With {@code clusterjar.enabled=true}, which has already started a deployment. */
        EMBEDDED
    }

    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory factory) {
        if (AotPlaceholders.isBuildTime() || !(factory instanceof DefaultListableBeanFactory beans)) {
            return;
        }
        if (mode == Mode.EMBEDDED || !ApplicationConnector.isRegisteredIn(beans)) {
            connectDeclared(beans);
        } else if (beans.containsSingleton(DeploymentBeans.NAME) && beans.containsBeanDefinition(EdgeProperties.BEAN)) {
            throw EdgeProperties.conflictWith("an annotation that starts Redis for tests");
        }
        ApplicationConnector.complete(context);
    }

    private void connectDeclared(DefaultListableBeanFactory beans) {
        Set<Class<?>> classes = annotatedClasses(beans);
        List<String> serviceBeans = serviceBeans(beans);
        requireAtMostOne(classes, serviceBeans);
        if (beans.containsBeanDefinition(EdgeProperties.BEAN)) {
            if (!classes.isEmpty() || !serviceBeans.isEmpty()) {
                throw EdgeProperties.conflictWith(sources(classes, serviceBeans).getFirst());
            }
            EdgeConnector.register(context);
        } else if (!classes.isEmpty()) {
            start(classes.iterator().next(), beans);
        } else if (!serviceBeans.isEmpty()) {
            ServiceConnector.register(context, serviceBeans.getFirst(), this::logAddresses);
        }
    }

    private static Set<Class<?>> annotatedClasses(ConfigurableListableBeanFactory beans) {
        Set<Class<?>> classes = new LinkedHashSet<>();
        for (String name : beans.getBeanDefinitionNames()) {
            Class<?> type = isComponent(beans.getBeanDefinition(name)) ? beans.getType(name, false) : null;
            if (type != null
                    && !DeploymentAnnotation.findAll(type, AnnotatedElementUtils::findMergedAnnotation)
                            .isEmpty()) {
                classes.add(ClassUtils.getUserClass(type));
            }
        }
        return classes;
    }

    /** Excludes definitions from XML, whose class names may still contain placeholders. */
    private static boolean isComponent(BeanDefinition definition) {
        return definition.getFactoryMethodName() == null
                && (definition instanceof AnnotatedBeanDefinition
                        || (definition instanceof AbstractBeanDefinition resolved && resolved.hasBeanClass()));
    }

    /** Returns the names of the deployment beans that have {@code @ServiceConnection}. */
    private static List<String> serviceBeans(DefaultListableBeanFactory beans) {
        ClassLoader loader = beans.getBeanClassLoader();
        if (!ClassUtils.isPresent(SERVICE_CONNECTION, loader)) {
            return List.of();
        }
        Class<? extends Annotation> annotation =
                ClassUtils.resolveClassName(SERVICE_CONNECTION, loader).asSubclass(Annotation.class);
        return Arrays.stream(beans.getBeanNamesForType(RedisDeployment.class, true, false))
                .filter(name -> beans.findAnnotationOnBean(name, annotation, false) != null)
                .toList();
    }

    private List<String> sources(Set<Class<?>> classes, List<String> serviceBeans) {
        List<String> sources = new ArrayList<>();
        if (mode == Mode.EMBEDDED) {
            sources.add("clusterjar.enabled=true");
        }
        classes.forEach(type -> sources.add("the annotation on " + type.getName()));
        serviceBeans.forEach(name -> sources.add("the @ServiceConnection bean '" + name + "'"));
        return sources;
    }

    private void requireAtMostOne(Set<Class<?>> classes, List<String> serviceBeans) {
        List<String> sources = sources(classes, serviceBeans);
        if (sources.size() > 1) {
            throw new IllegalStateException("The application can connect to one Redis deployment, but found "
                    + String.join(" and ", sources) + "; keep only one");
        }
    }

    private void start(Class<?> configuration, DefaultListableBeanFactory beans) {
        DeploymentAnnotation annotation = DeploymentAnnotation.onConfiguration(configuration);
        RedisDeployment deployment = FrameworkDefaults.start(
                context.getEnvironment()::getProperty,
                () -> annotation.declared().start(BeanUtils::instantiateClass));
        try {
            DeploymentBeans.register(deployment, deployment::close, annotation.defaults(), context);
            beans.registerSingleton(DeploymentBeans.CLEANUP_SETTINGS, annotation.cleanup());
            logAddresses(deployment);
        } catch (RuntimeException | Error e) {
            deployment.close();
            throw e;
        }
    }

    private void logAddresses(RedisDeployment deployment) {
        if (mode == Mode.APPLICATION) {
            AddressLog.write(deployment);
        }
    }
}
