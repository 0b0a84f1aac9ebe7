package io.clusterjar.agent;

import java.lang.annotation.Documented;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * A further application in a {@link SimulatedApplication} test, such as a worker or a stub for an outside HTTP service.
 * It uses the same Redis deployment, and faults hit its instances like those of the main application.
 *
 * <pre>{@code
 * @SimulatedApplication(value = Api.class, services = @SimulatedService(name = "worker", value = Worker.class))
 * }</pre>
 *
 * @see ApplicationWorkload#service
 * @since 0.1.0
 */
@Target({})
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface SimulatedService {
    /** The host name of the service, such as {@code worker}. Its instances are then {@code worker-1} and so on. */
    String name();

    /** The application: its {@code @SpringBootApplication} class, or an {@link Application}. */
    Class<?> value();

    /** The number of instances, from 1 to 32. */
    int instances() default 1;

    /** Properties of every instance, each as {@code "name=value"}. Those of the main application do not apply. */
    String[] properties() default {};

    /** The active Spring profiles. */
    String[] profiles() default {};

    /** Spring configuration classes to add, whose beans replace the application's beans of the same name. */
    Class<?>[] imports() default {};

    /**
     * Whether Spring Boot starts its web server.
     *
     * @see ApplicationWorkload#webServer
     */
    boolean webServer() default false;
}
