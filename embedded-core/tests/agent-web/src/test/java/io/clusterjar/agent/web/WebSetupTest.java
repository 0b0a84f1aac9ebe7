package io.clusterjar.agent.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.agent.Application;
import io.clusterjar.agent.ApplicationWorkload;
import io.clusterjar.agent.Instance;
import io.clusterjar.agent.Instances;
import io.clusterjar.agent.Scenario;
import io.clusterjar.agent.internal.install.Installation;
import io.clusterjar.agent.internal.loader.LoaderPool;
import io.clusterjar.agent.internal.run.ApplicationSpec;
import io.clusterjar.simulation.PreparedRun;
import io.clusterjar.simulation.SeedResult;
import io.clusterjar.simulation.Simulation;
import jakarta.servlet.ServletContext;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URL;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.tomcat.autoconfigure.servlet.TomcatServletWebServerAutoConfiguration;
import org.springframework.boot.webflux.autoconfigure.WebFluxAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.web.reactive.server.WebTestClient;

@Tag("slow")
class WebSetupTest {
    private static final ApplicationWorkload CALLED =
            ApplicationWorkload.of(Servlets.class).scenario(Caller.class);

    @Configuration
    @ImportAutoConfiguration(TomcatServletWebServerAutoConfiguration.class)
    static class Servlets {}

    @Configuration
    @ImportAutoConfiguration(WebFluxAutoConfiguration.class)
    static class Reactive {}

    /** Tolerates a failed request, as a test with faults does. */
    public static class Caller implements Scenario {
        @Override
        public void run(Instances instances) {
            assertThatRuntimeException()
                    .isThrownBy(() -> Client.REST_TEMPLATE.create().apply("http://app:8080/"));
        }
    }

    public static class WorkDirectory implements Scenario {
        @Override
        public void run(Instances instances) {
            Instance instance = instances.any();
            File directory = (File)
                    instance.call(() -> instance.bean(ServletContext.class).getAttribute(ServletContext.TEMPDIR));
            assertThat(directory).isDirectory();
            instances.run().reached(directory.getPath());
        }
    }

    public static class WebLayerCheck implements Scenario {
        @Override
        public void run(Instances instances) {
            Instance instance = instances.any();
            instance.execute(() -> WebTestClient.bindToApplicationContext(instance.bean(ApplicationContext.class))
                    .build()
                    .get()
                    .uri("/missing")
                    .exchange()
                    .expectStatus()
                    .isNotFound());
        }
    }

    /** Plays one run. {@code runSeed} would load Spring again to repeat a failure. */
    private static SeedResult run(ApplicationWorkload workload) {
        try (PreparedRun run =
                Simulation.of(EmbeddedRedis.builder()).workload(workload).prepare(1)) {
            return run.play(workload);
        }
    }

    private static void assertFails(ApplicationWorkload workload, String message) {
        assertThat(run(workload).violation().orElseThrow()).hasStackTraceContaining(message);
    }

    @Test
    void shouldExplainWhyAServerIsUnreachable() {
        ApplicationWorkload served = CALLED.webServer(true);

        assertFails(CALLED, "connected to app:8080, but app-1 has no web server. Set webServer = true");
        assertFails(served.property("server.port", "9000"), "app-1 listens only on the ports [9000]");
        assertFails(served.property("server.address", "127.0.0.1"), "only on its loopback address");
        assertFails(served.property("spring.main.web-application-type", "none"), "this is not a web application");
    }

    static class LoopbackServer implements Application {
        @Override
        public void start(Instance instance) throws IOException {
            new ServerSocket(8080, 0, InetAddress.getLoopbackAddress()).setSoTimeout(1);
        }
    }

    static class Connect implements Scenario {
        @Override
        public void run(Instances instances) throws IOException {
            new Socket("app-1", 8080).close();
        }
    }

    @Test
    void shouldExplainWhyAPlainServerOnLoopbackIsUnreachable() {
        assertFails(ApplicationWorkload.of(LoopbackServer.class).scenario(Connect.class), "Bind its server to 0.0.0.0");
    }

    @Test
    void shouldDeleteTheDirectoriesOfTomcat() {
        SeedResult result = run(CALLED.webServer(true).scenario(WorkDirectory.class));

        assertThat(result.passed()).as(result::report).isTrue();
        assertThat(result.probes())
                .filteredOn(probe -> probe.contains("tomcat"))
                .singleElement()
                .satisfies(path -> assertThat(new File(path)).doesNotExist());
    }

    @Test
    void shouldKeepTheWebLayerOfAWebFluxApplication() {
        try (LoaderPool loaders = Installation.newLoaderPool(new WithoutServlets(), List.of())) {
            SeedResult result = run(ApplicationSpec.of(Reactive.class, loaders).scenario(WebLayerCheck.class));

            assertThat(result.passed()).as(result::report).isTrue();
        }
    }

    /** The class path of an application that has only WebFlux. */
    private static final class WithoutServlets extends ClassLoader {
        WithoutServlets() {
            super(WebSetupTest.class.getClassLoader());
        }

        private static boolean isHidden(String path) {
            return path.startsWith("jakarta/servlet/") || path.startsWith("org/springframework/web/servlet/");
        }

        @Override
        public URL getResource(String path) {
            return isHidden(path) ? null : super.getResource(path);
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (isHidden(name.replace('.', '/'))) {
                throw new ClassNotFoundException(name);
            }
            return super.loadClass(name, resolve);
        }
    }
}
