package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.aot.generate.GeneratedFiles;
import org.springframework.aot.generate.InMemoryGeneratedFiles;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringApplicationAotProcessor;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.core.io.InputStreamSource;
import org.springframework.test.context.aot.TestContextAotGenerator;

/** Contexts that are processed at build time, as by {@code spring-boot:process-test-aot}. */
class AheadOfTimeTest {
    @SpringBootTest(classes = SampleApplication.class)
    @EmbeddedRedisCluster(masters = 1)
    static class Case {}

    @Test
    void shouldNotIncludeTheClusterInGeneratedSources() throws IOException {
        InMemoryGeneratedFiles files = new InMemoryGeneratedFiles();

        new TestContextAotGenerator(files).processAheadOfTime(Stream.of(Case.class));

        StringBuilder sources = new StringBuilder();
        for (InputStreamSource source :
                files.getGeneratedFiles(GeneratedFiles.Kind.SOURCE).values()) {
            sources.append(new String(source.getInputStream().readAllBytes()));
        }
        assertThat(sources)
                .contains("__TestContext001_ApplicationContextInitializer", "redisTemplate")
                .doesNotContain("io.clusterjar.EmbeddedCluster", "127.0.0.1:");
    }

    @Test
    @Tag("slow")
    void shouldNotStartTheApplicationsRedisAtBuildTime(@TempDir Path root) throws IOException {
        assertThat(process(root, "--clusterjar.enabled=true", "--clusterjar.directory="))
                .contains("\"redisTemplate\"", "\"embeddedRedisMeters\"")
                .doesNotContain("registerBeanDefinition(\"embeddedRedis\"", "\"redisConnectionDetails\"");
    }

    @Test
    @Tag("slow")
    void shouldNotStartAnEdgeMachineAtBuildTime(@TempDir Path root) throws IOException {
        assertThat(process(root, "--clusterjar.edge.enabled=true", "--clusterjar.edge.directory="))
                .contains("\"redisTemplate\"", "\"clusterjarEdge\"", "\"clusterjarEdgeMeters\"");
    }

    /** Returns the generated sources, and asserts that the data directory was not created. */
    private static String process(Path root, String enabled, String directoryPrefix) throws IOException {
        Path data = root.resolve("data");
        AbstractAotProcessor.Settings settings = AbstractAotProcessor.Settings.builder()
                .sourceOutput(root.resolve("sources"))
                .resourceOutput(root.resolve("resources"))
                .classOutput(root.resolve("classes"))
                .groupId("example")
                .artifactId("application")
                .build();
        String[] arguments = {enabled, directoryPrefix + data};

        new SpringApplicationAotProcessor(Launcher.class, settings, arguments).process();

        assertThat(data).doesNotExist();
        StringBuilder sources = new StringBuilder();
        try (Stream<Path> files = Files.walk(root.resolve("sources"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                sources.append(Files.readString(file));
            }
        }
        return sources.toString();
    }

    /** The main class that {@code process-aot} runs. */
    public static final class Launcher {
        private Launcher() {}

        public static void main(String[] arguments) {
            SpringApplication.run(SampleApplication.class, arguments);
        }
    }
}
