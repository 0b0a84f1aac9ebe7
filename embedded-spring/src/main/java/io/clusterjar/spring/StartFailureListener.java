package io.clusterjar.spring;

import org.springframework.boot.context.event.ApplicationFailedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Closes a deployment if the application fails before its context is refreshed, because closing an inactive context
 * destroys no beans. An active context closes the deployment itself, and ignores failures of child contexts. A separate
 * class, because Spring Boot is optional.
 */
record StartFailureListener(ConfigurableApplicationContext context, Runnable cleanup)
        implements ApplicationListener<ApplicationFailedEvent> {
    static void register(ConfigurableApplicationContext context, Runnable cleanup) {
        context.addApplicationListener(new StartFailureListener(context, cleanup));
    }

    @Override
    public void onApplicationEvent(ApplicationFailedEvent event) {
        if (!context.isActive()) {
            cleanup.run();
        }
    }
}
