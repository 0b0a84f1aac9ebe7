package io.clusterjar.frameworks;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs frameworks that need modules. Each has its own Maven project, because their dependencies conflict. */
@Tag("slow")
@Timeout(value = SnippetProject.TIMEOUT_MINUTES + 1, unit = TimeUnit.MINUTES)
class ModuleFrameworksTest {
    @TempDir
    Path directory;

    @Test
    @Tag("long")
    void shouldRunTheVectorStoreOfSpringAi() throws Exception {
        SnippetProject.named("spring-ai").verify(directory, "VectorStoreTest.shouldReturnTheNearestDocuments");
    }

    @Test
    void shouldRunTheEmbeddingStoreOfLangChain4j() throws Exception {
        SnippetProject.named("langchain4j").verify(directory, "EmbeddingStoreTest.shouldSearchFilterAndRemove");
    }

    @Test
    @Tag("long")
    void shouldRunTheRepositoriesOfRedisOmSpring() throws Exception {
        SnippetProject.named("redis-om")
                .verify(
                        directory,
                        "RepositoriesTest.shouldQueryDocuments",
                        "RepositoriesTest.shouldQueryHashes",
                        "RepositoriesTest.shouldQueryFiltersAndSketches");
    }

    @Test
    @Tag("long")
    void shouldRunTheJsonTemplateOfSpringData() throws Exception {
        SnippetProject.named("spring-data-json").verify(directory, "JsonTemplateTest.shouldReadAndChangeDocuments");
    }
}
