package io.clusterjar.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.junit5.RedisCluster;
import io.clusterjar.junit5.RedisSentinel;
import io.clusterjar.junit5.RedisStandalone;
import io.clusterjar.junit5.SimulatedCluster;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the reference pages are complete. */
class AnnotationsAndPropertiesPagesTest {
    private static final Path ROOT = Path.of("").toAbsolutePath().getParent();

    @ParameterizedTest
    @ValueSource(classes = {RedisCluster.class, RedisStandalone.class, RedisSentinel.class, SimulatedCluster.class})
    void shouldListEveryAttributeInASectionForItsAnnotation(Class<?> annotation) throws IOException {
        String sections = Stream.of(
                        read("docs/reference/annotations-and-builders.md").split("(?m)^#+ "))
                .filter(section -> section.contains("`@" + annotation.getSimpleName() + "`"))
                .collect(Collectors.joining());

        assertThat(annotation.getDeclaredMethods())
                .extracting(Method::getName)
                .allSatisfy(name -> assertThat(sections).contains("\n| `" + name + "` |"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "embedded-core/api/src/test/java/io/clusterjar/compatibility/SystemPropertiesTest.java",
                "embedded-junit5/src/test/java/io/clusterjar/junit5/ConfigurationParametersTest.java",
                "embedded-spring/src/test/java/io/clusterjar/spring/DeploymentPropertiesTest.java",
                "embedded-spring/src/main/resources/META-INF/spring-configuration-metadata.json"
            })
    void shouldListEverySetting(String source) throws IOException {
        String page = read("docs/reference/properties.md");
        // The keys of the clusterjar.config map are Redis parameters, which have their own page.
        Pattern setting = Pattern.compile("\"(?:-D)?(clusterjar\\.config|clusterjar\\.[a-z.-]+|CLUSTERJAR_[A-Z_]+)");

        assertThat(setting.matcher(read(source)).results().map(match -> match.group(1)))
                .isNotEmpty()
                .allSatisfy(name -> assertThat(page).contains("| `" + name + "` |"));
    }

    private static String read(String file) throws IOException {
        return Files.readString(ROOT.resolve(file));
    }
}
