package io.clusterjar.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.clusterjar.ChronicleStorage;
import io.clusterjar.DeploymentBuilder;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.EmbeddedSentinelBuilder;
import io.clusterjar.testing.Repository;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the reference lists every builder method. */
class BuilderOptionsTest {
    private static final Path PAGE = Repository.ROOT.resolve("docs/reference/annotations-and-builders.md");

    @ParameterizedTest
    @ValueSource(
            classes = {
                DeploymentBuilder.class,
                EmbeddedClusterBuilder.class,
                EmbeddedRedisBuilder.class,
                EmbeddedSentinelBuilder.class,
                ChronicleStorage.class
            })
    void shouldListEveryPublicMethod(Class<?> builder) throws IOException {
        List<String> signatures = Arrays.stream(builder.getDeclaredMethods())
                .filter(method -> Modifier.isPublic(method.getModifiers()) && !method.isSynthetic())
                .map(method -> "`" + signature(method) + "`")
                .toList();

        String sections = section("(`" + builder.getSimpleName() + "`)") + section("Starting");
        String methodCells = Arrays.stream(sections.split("\\|"))
                .filter(cell -> cell.matches("( `\\w+\\([^)]*\\)`,?)+ "))
                .collect(Collectors.joining());
        assertThat(signatures).isNotEmpty();
        assertThat(methodCells).contains(signatures);
    }

    @Test
    void shouldStartTheExample() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                .masters(3)
                .replicas(1)
                .config("maxmemory-policy", "allkeys-lru")
                .start()) {
            assertEquals(6, cluster.nodes().size());
        }
    }

    private static String signature(Method method) {
        String parameters = Arrays.stream(method.getParameterTypes())
                .map(Class::getSimpleName)
                .collect(Collectors.joining(", "));
        return method.getName() + "(" + parameters.replace("[]", "...") + ")";
    }

    private static String section(String heading) throws IOException {
        return Arrays.stream(Files.readString(PAGE).split("(?m)^## "))
                .filter(section -> section.lines().findFirst().orElse("").endsWith(heading))
                .findFirst()
                .orElseThrow(() -> new AssertionError(PAGE + " has no heading that ends with " + heading));
    }
}
