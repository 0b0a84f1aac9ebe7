package io.clusterjar.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.spring.EmbeddedRedisCluster;
import io.clusterjar.spring.EmbeddedRedisSentinel;
import io.clusterjar.spring.EmbeddedRedisStandalone;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the reference pages are complete. */
class SpringAnnotationsPageTest {
    private static final Path ROOT = Path.of("").toAbsolutePath().getParent();

    @ParameterizedTest
    @ValueSource(classes = {EmbeddedRedisCluster.class, EmbeddedRedisStandalone.class, EmbeddedRedisSentinel.class})
    void shouldListEveryAttributeInASectionForItsAnnotation(Class<?> annotation) throws IOException {
        String sections = Stream.of(
                        read("docs/reference/annotations-and-builders.md").split("(?m)^#+ "))
                .filter(section -> section.contains("`@" + annotation.getSimpleName() + "`"))
                .collect(Collectors.joining());

        assertThat(annotation.getDeclaredMethods())
                .extracting(Method::getName)
                .allSatisfy(name -> assertThat(sections).contains("\n| `" + name + "` |"));
    }

    private static String read(String file) throws IOException {
        return Files.readString(ROOT.resolve(file));
    }
}
