package io.clusterjar.agent.internal.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.agent.internal.install.Installation;
import io.clusterjar.agent.internal.loader.LoaderPool;
import io.clusterjar.agent.internal.rewrite.Rules;
import io.clusterjar.agent.internal.statics.StaticsVisitor;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each call of {@link #rewrittenBy} stands for a new JVM, which shares only the cache's files with the others. */
class ClassCacheTest {
    private static final List<String> ALL = List.of("p/Base", "p/Counter", "p/First", "p/Second", "p/Unrelated");
    private static final long KEY = 1;

    @TempDir
    Path directory;

    private Path classes;
    private Path cache;

    @BeforeEach
    void compileApplication() throws IOException {
        Installation.install();
        classes = Files.createDirectory(directory.resolve("classes"));
        cache = directory.resolve(CacheDirectory.NAME);
        compile("Base", "class Base {}");
        compile("Counter", "class Counter extends Base { static int count; }");
        compile("First", "class First { int read() { return Counter.count; } }");
        compile("Second", "class Second { int read() { return Counter.count; } }");
        compile("Unrelated", "class Unrelated {}");
        assertThat(rewrittenBy(KEY)).isEqualTo(ALL);
    }

    @Test
    void shouldRewriteNothingWhenNothingHasChanged() throws IOException {
        assertThat(rewrittenBy(KEY)).isEmpty();
    }

    @Test
    void shouldRewriteOnlyAnEditedClassWhenNoOtherDependsOnIt() throws IOException {
        compile("First", "class First { int read() { return Counter.count + 1; } }");

        assertThat(rewrittenBy(KEY)).containsExactly("p/First");
        assertThat(rewrittenBy(KEY)).isEmpty();
    }

    /** Rewritten code addresses a static field by its position. The second reader gets that from a remembered fact. */
    @Test
    void shouldRewriteEveryReaderWhenAStaticFieldMoves() throws IOException {
        compile("Counter", "class Counter extends Base { static int other; static int count; }");

        assertThat(rewrittenBy(KEY)).containsExactly("p/Counter", "p/First", "p/Second");
    }

    @Test
    void shouldRewriteAReaderWhenAClassThatWasMissingAppears() throws IOException {
        Path counter = classes.resolve("p/Counter.class");
        byte[] bytes = Files.readAllBytes(counter);
        Files.delete(counter);
        assertThat(rewrittenBy(KEY)).containsExactly("p/First", "p/Second");
        Files.write(counter, bytes);

        assertThat(rewrittenBy(KEY)).containsExactly("p/First", "p/Second");
    }

    @Test
    void shouldRewriteEverythingWhenTheAgentOrTheJdkDiffers() throws IOException {
        assertThat(rewrittenBy(KEY + 1)).isEqualTo(ALL);
    }

    @ParameterizedTest
    @ValueSource(strings = {"empty", "header", "truncated", "flipped"})
    void shouldReplaceAFileWhenItIsDamaged(String damage) throws IOException {
        Path file = onlyFile();
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= (byte) (damage.equals("flipped") ? 1 : 0);
        Files.write(
                file,
                Arrays.copyOf(
                        bytes,
                        switch (damage) {
                            case "empty" -> 0;
                            case "header" -> 5;
                            case "truncated" -> bytes.length - 1;
                            default -> bytes.length;
                        }));

        assertThat(rewrittenBy(KEY)).isEqualTo(ALL);
        assertThat(rewrittenBy(KEY)).isEmpty();
        assertThat(onlyFile()).isEqualTo(file);
    }

    @Test
    void shouldLoadEveryClassWhenTheCacheCannotBeWritten() throws IOException {
        Files.delete(onlyFile());
        Files.delete(cache);
        Files.createFile(cache);

        assertThat(rewrittenBy(KEY)).isEqualTo(ALL);
        assertThat(rewrittenBy(KEY)).isEqualTo(ALL);
    }

    private Path onlyFile() throws IOException {
        try (Stream<Path> files = Files.list(cache)) {
            List<Path> all = files.toList();
            assertThat(all).hasSize(1);
            return all.getFirst();
        }
    }

    /** Loads the classes that exist, and returns those that did not come from the cache. */
    private List<String> rewrittenBy(long key) throws IOException {
        List<String> rewritten = new ArrayList<>();
        Rules rules = new Rules();
        StaticsVisitor.register(rules);
        rules.visitApplication((next, context) -> {
            rewritten.add(context.name());
            return next;
        });
        URL[] urls = {classes.toUri().toURL()};
        try (URLClassLoader source = new URLClassLoader(urls, getClass().getClassLoader());
                LoaderPool pool = new LoaderPool(source, rules, List.of(), new CacheDirectory(cache, key));
                LoaderPool.Lease lease = pool.lease()) {
            for (String name : ALL) {
                if (Files.exists(classes.resolve(name + ".class"))) {
                    Class<?> type = lease.loader().loadClass(name.replace('/', '.'));
                    assertThat(type.getClassLoader()).isSameAs(lease.loader());
                }
            }
        } catch (ClassNotFoundException e) {
            throw new AssertionError(e);
        }
        return rewritten;
    }

    private void compile(String name, String code) throws IOException {
        Path source = Files.writeString(directory.resolve(name + ".java"), "package p; " + code);
        String out = classes.toString();
        assertThat(ToolProvider.findFirst("javac")
                        .orElseThrow()
                        .run(System.out, System.err, "-proc:none", "-cp", out, "-d", out, source.toString()))
                .isZero();
    }
}
