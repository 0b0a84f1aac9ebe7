package io.clusterjar.compatibility.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.testing.Baselines;
import io.clusterjar.testing.ReleasedSurface;
import io.clusterjar.testing.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Programs that were written or compiled against a release still compile and link, and all new API is recorded. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReleasedApiTest {
    private static final Path SIGNATURES = Path.of("api");
    private static final String SUFFIX = ".txt";

    private ApiReader reader;

    @BeforeAll
    void openReader() throws IOException {
        reader = ApiReader.ofClassPath();
    }

    @AfterAll
    void closeReader() throws IOException {
        reader.close();
    }

    /** Returns the modules that have an API now, and those that had one. */
    Set<String> modules() throws IOException {
        try (Stream<Path> files = Files.list(SIGNATURES)) {
            Set<String> modules = new TreeSet<>(reader.modulesWithApi());
            files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(SUFFIX))
                    .forEach(name -> modules.add(name.substring(0, name.length() - SUFFIX.length())));
            return modules;
        }
    }

    @Test
    void shouldPublishExactlyTheRecordedModules() throws IOException {
        Map<String, String> published = Modules.published(Repository.ROOT);
        assertThat(reader.modules())
                .as("Every published module must be a dependency of tests/compatibility")
                .containsAll(published.keySet());
        ReleasedSurface current = new ReleasedSurface();
        published.forEach((module, artifact) -> current.add(artifact, module));

        current.assertMatches(Path.of("names", "artifacts.txt"));
    }

    @ParameterizedTest
    @MethodSource("modules")
    void shouldExportExactlyTheRecordedApi(String module) throws IOException {
        Path file = SIGNATURES.resolve(module + SUFFIX);

        Baselines.check(file, Api.parse(Baselines.read(file)).differenceTo(reader, module));
    }
}
