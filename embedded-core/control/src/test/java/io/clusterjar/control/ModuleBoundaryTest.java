package io.clusterjar.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.testing.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ModuleBoundaryTest {
    private static final Path SOURCES = Repository.ROOT.resolve("embedded-core/control/src/main/java");

    @Test
    void shouldUseOnlyPackagesExportedToItWhenCallingTheCore() throws IOException {
        assertNoMatch(
                "io\\.clusterjar\\.(internal(?!\\.(client|managed|fault\\.spec)\\.[A-Z]|\\.(timeline\\.HtmlTimeline|deployment\\.LoadedModules)\\b)|engine(?!;|\\.port\\.time\\.Durations\\b|\\.util\\.[A-Z])|runtime|lua)\\b");
    }

    @Test
    void shouldUseNoFilesOrProgramsWhenServingRequests() throws IOException {
        assertNoMatch("java\\.nio\\.file|java\\.io\\.(File|RandomAccessFile)|ProcessBuilder|Runtime\\.getRuntime");
    }

    private static void assertNoMatch(String regex) throws IOException {
        Pattern pattern = Pattern.compile(regex);
        for (Path source : sources()) {
            assertThat(pattern.matcher(Files.readString(source)).results().map(MatchResult::group))
                    .as("%s", source)
                    .isEmpty();
        }
    }

    private static List<Path> sources() throws IOException {
        try (Stream<Path> files = Files.walk(SOURCES)) {
            List<Path> sources = files.filter(Files::isRegularFile).toList();
            assertThat(sources).isNotEmpty();
            return sources;
        }
    }
}
