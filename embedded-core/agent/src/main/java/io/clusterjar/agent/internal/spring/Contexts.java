package io.clusterjar.agent.internal.spring;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.boot.WebApplicationType;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.util.ClassUtils;

/** Creates application contexts that start no web server. */
final class Contexts {
    private static final String SERVLET_API = "jakarta.servlet.Servlet";
    private static final String WEB_CONTEXT = "org.springframework.web.context.support.GenericWebApplicationContext";
    private static final String MOCK_SERVLET_CONTEXT = "org.springframework.mock.web.MockServletContext";

    private Contexts() {}

    /** Returns true if the class path has the servlet API, spring-web and spring-test. */
    static boolean canMockServlets() {
        ClassLoader loader = Contexts.class.getClassLoader();
        return ClassUtils.isPresent(SERVLET_API, loader)
                && ClassUtils.isPresent(WEB_CONTEXT, loader)
                && ClassUtils.isPresent(MOCK_SERVLET_CONTEXT, loader);
    }

    /** Returns a context with a mock servlet environment, as {@code @SpringBootTest} does, or one without any. */
    static ConfigurableApplicationContext create(@Nullable WebApplicationType type) {
        GenericApplicationContext context = type == WebApplicationType.SERVLET && canMockServlets()
                ? mockServletContext()
                : new AnnotationConfigApplicationContext();
        ClassMetadata.register(context);
        return context;
    }

    private static GenericApplicationContext mockServletContext() {
        Object context = instantiate(WEB_CONTEXT);
        new BeanWrapperImpl(context).setPropertyValue("servletContext", instantiate(MOCK_SERVLET_CONTEXT));
        return (GenericApplicationContext) context;
    }

    private static Object instantiate(String className) {
        return BeanUtils.instantiateClass(ClassUtils.resolveClassName(className, Contexts.class.getClassLoader()));
    }
}
