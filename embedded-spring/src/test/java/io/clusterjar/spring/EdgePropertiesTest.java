package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.RedisDeployment;
import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.edge.internal.options.EdgeOption;
import io.clusterjar.edge.internal.options.EdgeOptions;
import io.clusterjar.testing.FreePorts;
import io.lettuce.core.cluster.ClusterClientOptions;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.test.context.TestContextManager;

class EdgePropertiesTest {
    @TempDir
    Path directory;

    @Test
    void shouldNameThePropertyWhenItIsUnknown() {
        shouldNameThePropertyWhenItIsInvalid(
                "clusterjar.edge.pasword=secret", "clusterjar.edge.pasword is not a property");
    }

    @ParameterizedTest
    @Tag("slow")
    @CsvSource(delimiter = '|', textBlock = """
            clusterjar.edge.port=x              | clusterjar.edge.port=x is not a whole number
            clusterjar.edge.tls.cert=a          | clusterjar.edge.tls.cert is not a property
            clusterjar.edge.password=${MISSING} | clusterjar.edge.password contains a ${...} placeholder
            clusterjar.edge.replicaOfUser=u     | clusterjar.edge.replica-of-user requires clusterjar.edge.replica-of
            clusterjar.edge.directory=          | clusterjar.edge.directory is empty
            clusterjar.edge.peers=              | clusterjar.edge.peers is empty
            clusterjar.edge.peers=a:1,,c:1      | clusterjar.edge.peers has an empty entry
            clusterjar.edge.replica-of=         | clusterjar.edge.replica-of is empty
            clusterjar.password=secret          | clusterjar.password belongs to clusterjar.enabled
            clusterjar.config.hz=20             | clusterjar.config belongs to clusterjar.enabled
            clusterjar.enabled=true             | clusterjar.edge.* properties and clusterjar.enabled=true
            """)
    void shouldNameThePropertyWhenItIsInvalid(String property, String message) {
        assertThatThrownBy(() -> application(property).run().close())
                .hasMessageContaining(message)
                .hasMessageNotContaining("secret");
        assertThat(directory).isEmptyDirectory();
    }

    @SpringBootTest(classes = SampleApplication.class, properties = "clusterjar.edge.directory=target/unused")
    @EmbeddedRedisStandalone
    static class Annotated {}

    @Tag("slow")
    @Test
    void shouldNameTheConflictWhenATestAnnotationStartsRedisToo() {
        assertThatThrownBy(() ->
                        new TestContextManager(Annotated.class).getTestContext().getApplicationContext())
                .hasStackTraceContaining("clusterjar.edge.* properties and an annotation")
                .hasStackTraceContaining("clusterjar.edge.enabled=false");
    }

    @Tag("slow")
    @Test
    void shouldLeaveRedisToTheTestPropertiesWhenItIsDisabled() {
        try (ConfigurableApplicationContext context = application(
                        "clusterjar.edge.enabled=false", "clusterjar.enabled=true")
                .run()) {
            assertThat(context.getBeansOfType(EdgeRedis.class)).isEmpty();
            assertThat(context.getBeansOfType(RedisDeployment.class)).hasSize(1);
        }
    }

    @Test
    @Tag("slow")
    void shouldLoadTheModulesOfEitherProperty() {
        try (ConfigurableApplicationContext edge =
                        application("clusterjar.edge.modules=json").run();
                ConfigurableApplicationContext test = application(
                                "clusterjar.edge.enabled=false", "clusterjar.enabled=true", "clusterjar.modules=json")
                        .run()) {
            assertThat(edge.getBean(EdgeRedis.class).client().execute("JSON.SET", "k", "$", "1"))
                    .isEqualTo("OK");
            assertThat(test.getBean(RedisDeployment.class).node(0).execute("JSON.SET", "k", "$", "1"))
                    .isEqualTo("OK");
        }
    }

    @Test
    void shouldBindEveryOptionFromItsPropertyAndItsVariable() {
        for (EdgeOption option : EdgeOptions.ALL) {
            boolean isMap = option.kind() == EdgeOption.Kind.PARAMETERS;
            MockEnvironment properties =
                    new MockEnvironment().withProperty(option.property() + (isMap ? ".hz" : ""), "true");
            MockEnvironment variables = variables(Map.of(option.variable() + (isMap ? "_HZ" : ""), "true"));

            for (MockEnvironment environment : List.of(properties, variables)) {
                var bound = EdgeBinder.bind(environment);
                assertThat(EdgeOptions.ALL)
                        .filteredOn(other -> bound.has(other.name()))
                        .containsExactly(option);
            }
        }
    }

    @Test
    void shouldSetAParameterWhenItsVariableHasUnderscores() {
        MockEnvironment environment = variables(Map.of(
                "CLUSTERJAR_EDGE_DIRECTORY", directory.toString(),
                "CLUSTERJAR_EDGE_CONFIG_MAXMEMORY_POLICY", "allkeys-lru",
                "CLUSTERJAR_EDGE_SERVICE_HOST", "set by Kubernetes"));

        assertThat(EdgeProperties.isEnabled(environment)).isTrue();
        try (EdgeRedis edge = EdgeBinder.bind(environment).builder().start()) {
            assertThat(edge.client().execute("CONFIG", "GET", "maxmemory-policy"))
                    .isEqualTo(List.of("maxmemory-policy", "allkeys-lru"));
        }
    }

    private static MockEnvironment variables(Map<String, Object> values) {
        MockEnvironment environment = new MockEnvironment();
        environment
                .getPropertySources()
                .addFirst(new SystemEnvironmentPropertySource(
                        StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, values));
        return environment;
    }

    @ParameterizedTest
    @CsvSource({"PEERS, peers", "REPLICA_OF, replica-of", "OUTBOX, outbox", "BACKUP_DIRECTORY, backup-directory"})
    void shouldRefuseAVariableWhenItIsEmptyOrBlank(String variable, String name) {
        for (String value : List.of("", " ")) {
            assertThatThrownBy(() -> EdgeBinder.bind(variables(Map.of("CLUSTERJAR_EDGE_" + variable, value))))
                    .hasMessageStartingWith("clusterjar.edge." + name + " is empty");
        }
    }

    @Test
    void shouldDescribeEveryOptionInTheMetadata() throws IOException {
        String metadata = Files.readString(Path.of("src/main/resources/META-INF/spring-configuration-metadata.json"));

        assertThat(Pattern.compile("\"name\": \"(clusterjar\\.edge\\..*)\"")
                        .matcher(metadata)
                        .results()
                        .map(match -> match.group(1)))
                .containsExactlyElementsOf(Stream.concat(
                                Stream.of(EdgeProperties.ENABLED),
                                EdgeOptions.ALL.stream().map(EdgeOption::property))
                        .toList());
    }

    @Test
    @Tag("slow")
    void shouldShareTheMachineWithAChildContext() {
        try (ConfigurableApplicationContext child =
                        application().child(SampleApplication.class).run();
                ConfigurableApplicationContext parent = (ConfigurableApplicationContext) child.getParent()) {
            child.getBean(StringRedisTemplate.class).opsForValue().set("cart:42", "book");

            assertThat(parent.getBean(EdgeRedis.class).client().get("cart:42")).isEqualTo("book");
        }
    }

    @Test
    @Tag("slow")
    void shouldConnectWhenTheMachineRequiresTlsAndClientCertificates() {
        try (EmbeddedRedis issuer = EmbeddedRedis.builder().tls().start();
                ConfigurableApplicationContext context = application()
                        .run(
                                "--clusterjar.edge.tls-cert=" + issuer.tls().clientCertificate(),
                                "--clusterjar.edge.tls-key=" + issuer.tls().clientKey(),
                                "--clusterjar.edge.tls-ca=" + issuer.tls().caCertificate(),
                                "--clusterjar.edge.config.tls-auth-clients=yes")) {
            context.getBean(StringRedisTemplate.class).opsForValue().set("cart:42", "book");

            assertThat(context.getBean(EdgeRedis.class).client().get("cart:42")).isEqualTo("book");
            assertThat(context.getEnvironment().getProperty("spring.data.redis.ssl.enabled"))
                    .isEqualTo("true");
        }
    }

    @Test
    @Tag("slow")
    void shouldConnectAsAClusterClientThatRefreshesItsTopologyWhenThereArePeers() {
        int port = FreePorts.next();
        try (ConfigurableApplicationContext context = application(
                        "clusterjar.edge.port=" + port,
                        "clusterjar.edge.peers[0]=127.0.0.1:" + port,
                        "clusterjar.edge.replicas=0",
                        "clusterjar.edge.password=secret")
                .run()) {
            ApplicationAvailability availability = context.getBean(ApplicationAvailability.class);
            await().atMost(Duration.ofMinutes(1))
                    .until(availability::getReadinessState, ReadinessState.ACCEPTING_TRAFFIC::equals);
            context.getBean(StringRedisTemplate.class).opsForValue().set("cart:42", "book");

            assertThat(context.getBean(EdgeRedis.class).client().get("cart:42")).isEqualTo("book");
            assertThat(context.getBean(LettuceConnectionFactory.class)
                            .getClientConfiguration()
                            .getClientOptions())
                    .get(InstanceOfAssertFactories.type(ClusterClientOptions.class))
                    .matches(options -> options.getTopologyRefreshOptions().isPeriodicRefreshEnabled());
        }
    }

    /** Runs an application in another class loader, and returns whether it has a deployment. */
    public static final class Launcher implements Function<String, Boolean> {
        @Override
        public Boolean apply(String argument) {
            try (ConfigurableApplicationContext context = new SpringApplicationBuilder(SampleApplication.class)
                    .registerShutdownHook(false)
                    .run(argument)) {
                return context.containsBean(DeploymentBeans.NAME);
            }
        }
    }

    @Test
    @Tag("slow")
    @SuppressWarnings("unchecked")
    void shouldNeedTheEdgeArtifactOnlyWhenItsPropertiesAreSet() throws Exception {
        Path edge = Path.of(EdgeRedis.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        List<URL> classPath = new ArrayList<>();
        for (String element : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (!element.isEmpty() && !Path.of(element).equals(edge)) {
                classPath.add(Path.of(element).toUri().toURL());
            }
        }
        ClassLoader original = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader loader =
                new URLClassLoader(classPath.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            Thread.currentThread().setContextClassLoader(loader);
            Function<String, Boolean> launcher = (Function<String, Boolean>)
                    loader.loadClass(Launcher.class.getName()).getConstructor().newInstance();

            assertThat(launcher.apply("--clusterjar.enabled=true")).isTrue();
            assertThat(launcher.apply("--clusterjar.enabled=false")).isFalse();
            assertThatThrownBy(() -> launcher.apply("--clusterjar.edge.directory=" + directory))
                    .hasStackTraceContaining("require the dependency io.clusterjar:clusterjar-edge");
        } finally {
            Thread.currentThread().setContextClassLoader(original);
        }
    }

    private SpringApplicationBuilder application(String... properties) {
        return new SpringApplicationBuilder(SampleApplication.class)
                .properties(Map.of("clusterjar.edge.directory", directory.toString()))
                .properties(properties);
    }
}
