package io.clusterjar.agent;

import io.clusterjar.agent.internal.run.ApplicationSpec;
import io.clusterjar.simulation.Run;
import io.clusterjar.simulation.Workload;

/**
 * A workload that runs instances of an unmodified application in a {@link io.clusterjar.simulation.Simulation}. It needs
 * no test framework; with JUnit, use {@link SimulatedApplication}.
 *
 * <pre>{@code
 * Simulation.of(EmbeddedCluster.builder().masters(3).replicas(1))
 *         .faults(FaultMix.application())
 *         .workload(ApplicationWorkload.of(Shop.class).instances(2).scenario(Checkout.class))
 *         .seeds("1..200")
 *         .run()
 *         .assertPassed();
 * }</pre>
 *
 * <p>Without a {@link #scenario}, the run waits for every instance to start and for the threads from
 * {@link Run#thread}. The instances are then killed, and the deployment must converge.
 *
 * <h2>Class loading</h2>
 *
 * <p>A run loads the application, its libraries and the scenario again, in its own class loader. Only the JDK, JUnit
 * and clusterjar are shared with the caller. Therefore:
 *
 * <ul>
 *   <li>Static fields do not carry values into or out of a run, or between instances. Pass values in with
 *       {@link #property}.
 *   <li>Results leave a run through {@link Run#history}, {@link Run#reached} and {@link Run#fail}. An invariant, which
 *       runs outside, can read {@link Run#shared} objects whose types belong to the JDK.
 *   <li>Within a run, {@code run.shared(Ledger.class, Ledger::new)} returns the same object to the scenario and to all
 *       instances, and it survives kills. Use it for a fake database, or to record what the instances did.
 * </ul>
 *
 * <p>A workload is immutable and thread-safe, and needs no closing. All workloads derived from one {@link #of} call
 * reuse the same class loaders, which makes later runs much faster than the first.
 *
 * <p>Do not implement or extend this interface. Later versions may add methods.
 *
 * @since 0.1.0
 */
public interface ApplicationWorkload extends Workload {
    /** The largest number of instances. */
    int MAX_INSTANCES = 32;

    /**
     * Returns a workload with one instance of an application.
     *
     * @param application an {@link Application}, or the {@code @SpringBootApplication} class of a Spring Boot 3.5 or 4
     *     application
     * @throws IllegalArgumentException if the class is neither
     * @throws IllegalStateException if the JVM was started without the agent
     */
    static ApplicationWorkload of(Class<?> application) {
        return ApplicationSpec.of(application);
    }

    /** Returns a copy with 1 to {@value #MAX_INSTANCES} instances, named {@code app-1}, {@code app-2} and so on. */
    ApplicationWorkload instances(int count);

    /**
     * Returns a copy with a property, which every instance finds in {@link Instance#properties}. In a Spring Boot
     * application it overrides all other property sources, except for the addresses of Redis.
     */
    ApplicationWorkload property(String name, String value);

    /**
     * Returns a copy with these active Spring profiles.
     *
     * @throws IllegalArgumentException if the application is a plain {@link Application}
     */
    ApplicationWorkload profiles(String... profiles);

    /**
     * Returns a copy that adds these configuration classes to each Spring context. Their beans replace the
     * application's beans of the same name. They can inject the {@link Run} and the {@link Instance}.
     *
     * @throws IllegalArgumentException if the application is a plain {@link Application}
     */
    ApplicationWorkload imports(Class<?>... configurations);

    /**
     * Returns a copy in which each instance has its own static fields for these packages and their subpackages. That is
     * the default for the application and for most libraries, so name only a package that is listed below.
     * The copy has its own class loaders.
     *
     * <p>The following state is shared by default. It exists once per class loader, which serves many seeds.
     *
     * <ul>
     *   <li>Class metadata: Spring's packages {@code core}, {@code beans} and {@code util}, Kotlin reflection, Groovy,
     *       and one cache each in Lettuce and Redisson. This method isolates it.
     *   <li>A library class with native methods, {@code serialPersistentFields}, or an {@code Unsafe} offset of a
     *       static field. This method isolates it, unless that code reads the field.
     *   <li>SLF4J, Logback, Log4j, Commons Logging, JBoss Logging, CGLIB, Byte Buddy, AspectJ, AssertJ and Mockito.
     *       They need no isolation.
     *   <li>Netty's facts about the machine, and a library class whose static initializer starts a child process. They
     *       need no isolation either.
     *   <li>H2, which the simulation resets for each seed, and HSQLDB, Derby and SQLite, which it does not reset.
     *   <li>Enum constants and their fields, classes nested in an enum, the fields of an interface that was compiled
     *       for Java 7 or earlier, and registries of the JDK. They cannot be isolated.
     * </ul>
     */
    ApplicationWorkload packages(String... packages);

    /**
     * Returns a copy in which Spring Boot starts its web server, with all filters, or does not, which is the default.
     * The server listens on the simulated network only. The scenario and all instances reach it by the name of its
     * instance and its configured port, as in {@code http://app-1:8080}. Connections to {@code app} go to the running
     * instances in turn. A plain {@link Application} can listen without this option.
     *
     * <p>A connection to an instance is refused while it is down, and until its server has started. {@code app}
     * includes paused instances, and refuses connections if none is running. A connection to a port on which a running
     * Spring Boot instance has never listened fails the run, so that a wrong URL does not pass for a network fault.
     *
     * <p>A cookie store keeps {@code app-1} and {@code app-2} apart, so copy the session cookie to use a login on both.
     *
     * @throws IllegalArgumentException if it is enabled for a plain {@link Application}
     * @since 0.1.0
     */
    ApplicationWorkload webServer(boolean enabled);

    /**
     * Returns a copy that also runs the instances of another application, such as a worker. A workload can have 16 such
     * services. Faults hit their instances like the others, and {@link Instances#get} finds them. The other methods of
     * this workload configure only its own application.
     *
     * <p>All applications start at the same time and share one class path. To give one its own configuration file, set
     * its property {@code spring.config.name}. If Spring MVC is on the class path, a WebFlux service needs
     * {@code spring.main.web-application-type=reactive}.
     *
     * @param name the host name of the service. With {@code worker}, its instances are {@code worker-1} and so on.
     * @param service a workload without a scenario or services
     * @throws IllegalArgumentException if the name is taken or is no lower-case host name without dots
     * @since 0.1.0
     */
    ApplicationWorkload service(String name, ApplicationWorkload service);

    /** Returns a copy that runs a scenario against the instances. */
    ApplicationWorkload scenario(Class<? extends Scenario> scenario);
}
