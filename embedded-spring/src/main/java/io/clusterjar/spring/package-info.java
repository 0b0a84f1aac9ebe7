/**
 * Spring Boot support: annotations that start a Redis deployment for a test and connect the application to it. See
 * {@link EmbeddedRedisCluster} for an example, and {@link EmbeddedRedisStandalone} and {@link EmbeddedRedisSentinel}
 * for the other topologies.
 *
 * <h2>Beans and properties</h2>
 *
 * The deployment starts before the context is refreshed and closes after all other beans. The deployment and its
 * {@code Network}, {@code ClusterClock} and {@code Await} are beans. A {@code DataRedisConnectionDetails} bean
 * ({@code RedisConnectionDetails} in Spring Boot 3.5) describes it.
 *
 * <p>The addresses, password and TLS settings are also published as {@code spring.data.redis.*} properties
 * with the highest precedence. The application keeps its database number,
 * and its user name and password if the deployment defines that user. With {@code clusterjar.keep-ssl-bundle=true}, it
 * also keeps its SSL bundle. The login can be in {@code url}, in {@code username} and {@code password}, in a
 * {@code RedisConfiguration} or connection details bean, or in Redisson's configuration. The context fails if it names
 * a user or a master that a loaded ACL file or {@code sentinel.conf} lacks.
 *
 * <p>The auto-configured connection factory and the client of Redisson's starter use the deployment, whatever the
 * application's properties, configuration beans and customizers name. Clients that the application builds are not
 * changed. If its main connection factory, template or Redisson client uses another server, the context fails,
 * unless the property {@code clusterjar.external-clients} lists the bean.
 *
 * <h2>Client configuration</h2>
 *
 * The application's other client settings are unchanged, so a client that cannot recover from a failover in production
 * also fails the test. The failure report names the settings that Lettuce lacks. Use
 * {@link ClientDefaults#FAST_FAILOVER} if the test is not about the client. Clients run in real time, so a command can
 * still time out shortly after a fast-forwarded failover.
 *
 * <h2>Between tests</h2>
 *
 * Data lives as long as the context unless {@link BetweenTests} selects a cleanup. After a cleanup, the application's
 * connection factories, Redisson clients and listener containers are ready to use, or a warning names the bean. If a
 * class cleans up or checks for remaining faults, a resource lock prevents classes with the same deployment from running
 * in parallel with it.
 *
 * <h2>Failure reports</h2>
 *
 * A test failure carries the deployment state and timeline as a suppressed exception. The timeline is also written to
 * {@code target/clusterjar/<class>/<method>.html}. Set the system property {@code clusterjar.timeline.directory} to
 * another directory, or to {@code none} to write no files.
 *
 * <h2>Development time</h2>
 *
 * The annotations also work on a configuration class, such as a {@code @TestConfiguration} that is passed to
 * {@code SpringApplication.from(..).with(..)}. So does a deployment {@code @Bean} with Spring Boot's
 * {@code @ServiceConnection}. Outside tests, both log the addresses. An annotation on the test class takes precedence.
 *
 * <h2>Embedding Redis in an application</h2>
 *
 * Outside tests, properties start an embedded Redis with the same beans:
 *
 * <pre>{@code
 * clusterjar.enabled=true
 * clusterjar.directory=/var/lib/orders
 * clusterjar.config.save=60 1
 * }</pre>
 *
 * <p>{@code clusterjar.masters} selects cluster mode. Micrometer meters named {@code clusterjar.*} and the health
 * indicator {@code embeddedRedis} are registered. A test annotation takes precedence over these properties.
 *
 * <h2>Versions</h2>
 *
 * Spring Boot 3.5.5 and later are supported, with JUnit Jupiter 5.12 and later or JUnit 4. The properties and deployment
 * beans also work without Spring Boot, from Spring Framework 6.2 and Spring Data Redis 3.5. With an older version, every
 * context fails with a message that names the minimum. Test contexts can be processed ahead of time; native test images
 * are untested.
 *
 * <h2>The main client</h2>
 *
 * The main client bean is the only or primary one of its type, or else the one named {@code redisConnectionFactory},
 * {@code redisson} or {@code redissonClient}. Without a primary bean, the context also fails if all beans of the type
 * use another server. A template that replaces an auto-configured one is also a main bean. A main connection factory is
 * checked before it connects, but a template or {@code RedissonClient} may have connected already.
 *
 * <h2>Limits</h2>
 *
 * <ul>
 *   <li>If there are several sources of a deployment, an annotation on the test class takes precedence. Otherwise, the
 *       start fails if there is more than one annotated configuration class, {@code @ServiceConnection} bean or
 *       {@code clusterjar.enabled=true}.
 *   <li>{@code @ConditionalOnProperty} is evaluated before a configuration class or bean publishes the connection
 *       properties.
 *   <li>With {@code @TestExecutionListeners} but without {@code MERGE_WITH_DEFAULTS}, a class with a cleanup,
 *       {@code failOnFaultsLeft} or chaos fails. Any other class gets no failure report.
 *   <li>A test with its own {@code TestContextManager} must call its {@code before} and {@code after} methods to get a
 *       cleanup, {@code failOnFaultsLeft} or chaos. In a Jupiter test without Spring, a deployment annotation only logs
 *       a warning.
 *   <li>If the annotation is on a configuration class, a test class that cleans up can overlap with parallel tests on
 *       its deployment.
 *   <li>A test class can have only one of the deployment annotations, including inherited ones.
 *   <li>Classes that differ only in {@code betweenTests} or {@code failOnFaultsLeft} share a context.
 *   <li>With AOT, the deployment starts at run time.
 * </ul>
 */
@NullMarked
package io.clusterjar.spring;

import org.jspecify.annotations.NullMarked;
