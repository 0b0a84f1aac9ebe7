package io.clusterjar.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.testing.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the two tags that divide the tests into the three tiers of CONTRIBUTING.md. */
@Tag("slow")
class TestTiersTest {
    private static final Pattern OTHER_TAG = Pattern.compile("(?m)^ *@Tags?\\((?!\"(slow|long)\"\\))");
    private static final Pattern LONG_TAG = Pattern.compile("(?m)^ *@Tag\\(\"long\"\\)");
    private static final Pattern TEST =
            Pattern.compile("(?m)^ +@(Test|ParameterizedTest|RepeatedTest|TestFactory|SimulatedApplication)\\b");

    private static final Map<Path, String> SOURCES = new LinkedHashMap<>();

    @BeforeAll
    static void readSources() throws IOException {
        for (Path directory : Repository.sourceDirectories()) {
            for (Path file : Repository.javaFiles(directory)) {
                SOURCES.put(file, Files.readString(file));
            }
        }
    }

    @Test
    void shouldUseOnlyTheTagsOfTheTiers() {
        assertThat(SOURCES.keySet())
                .filteredOn(file -> count(OTHER_TAG, file) > 0)
                .as("tests with a tag other than \"slow\" and \"long\"")
                .isEmpty();
    }

    @Test
    void shouldKeepOneTestOfEveryClassInTheDefaultCiRun() {
        assertThat(SOURCES.keySet())
                .filteredOn(file -> count(LONG_TAG, file) > 0)
                .isNotEmpty()
                .filteredOn(file ->
                        SOURCES.get(file).contains("\n@Tag(\"long\")") || count(LONG_TAG, file) >= count(TEST, file))
                .as("classes that need one test without the tag \"long\"")
                .isEmpty();
    }

    private static long count(Pattern pattern, Path file) {
        return pattern.matcher(SOURCES.get(file)).results().count();
    }
}
