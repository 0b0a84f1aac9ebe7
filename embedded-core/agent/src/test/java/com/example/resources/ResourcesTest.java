package com.example.resources;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.agent.internal.entropy.ProcessProbe;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collections;
import java.util.List;
import java.util.ResourceBundle;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares each way to read a resource in a simulation with the same code outside it. */
class ResourcesTest {
    private static final String TEXTS = "com/example/resources/texts.properties";
    private static final String MANIFESTS = "META-INF/MANIFEST.MF";

    static Stream<String> reads() {
        return Stream.of(Reads.class.getDeclaredMethods())
                .filter(method -> !Modifier.isPrivate(method.getModifiers()))
                .map(Method::getName)
                .sorted();
    }

    @ParameterizedTest
    @MethodSource("reads")
    void shouldFindWhatAPlainApplicationFinds(String read) throws Exception {
        String plain = Reads.class.getDeclaredMethod(read).invoke(null).toString();

        assertThat(plain).isNotIn("[]", "false");
        assertThat(new ProcessProbe().call(1, Reads.class, read, "app-1")).containsExactly(plain);
    }

    static final class Reads {
        static Object byClass() throws IOException {
            return Reads.class.getResource("/" + TEXTS) + text(Reads.class.getResourceAsStream("texts.properties"));
        }

        static Object byLoader() throws IOException {
            ClassLoader loader = Reads.class.getClassLoader();
            return loader.getResource(TEXTS) + text(loader.getResourceAsStream(TEXTS));
        }

        static Object bySystemLoader() throws IOException {
            return text(ClassLoader.getSystemResourceAsStream(TEXTS));
        }

        static Object byModule() throws IOException {
            return text(Reads.class.getModule().getResourceAsStream(TEXTS));
        }

        static Object missingInModule() throws IOException {
            Module module = Reads.class.getModule();
            return module.getResourceAsStream("missing") == null && Class.forName(module, "Missing") == null;
        }

        static Object many() throws IOException {
            return Collections.list(Reads.class.getClassLoader().getResources(MANIFESTS));
        }

        static Object manyByContextLoader() {
            return Thread.currentThread()
                    .getContextClassLoader()
                    .resources(MANIFESTS)
                    .toList();
        }

        static Object bundle() {
            return ResourceBundle.getBundle("com.example.resources.texts", Reads.class.getModule())
                    .getString("greeting");
        }

        static Object classByModule() {
            return Class.forName(Reads.class.getModule(), "com.example.resources.Greeter");
        }

        static Object packageAnnotations() {
            return List.of(Reads.class.getPackage().getAnnotations());
        }

        static Object services() {
            return providers(ServiceLoader.load(Greeter.class));
        }

        static Object servicesInTheCommonPool() throws Exception {
            return servicesIn(ForkJoinPool.commonPool());
        }

        static Object servicesInANewPool() throws Exception {
            ForkJoinPool pool = new ForkJoinPool(1);
            try {
                return servicesIn(pool);
            } finally {
                pool.shutdown();
            }
        }

        static Object servicesAfterADelay() throws Exception {
            return servicesIn(CompletableFuture.delayedExecutor(1, TimeUnit.MILLISECONDS, Runnable::run));
        }

        static Object servicesByLoader() {
            return providers(ServiceLoader.load(Greeter.class, Reads.class.getClassLoader()));
        }

        static Object servicesBySystemLoader() {
            return providers(ServiceLoader.load(Greeter.class, ClassLoader.getSystemClassLoader()));
        }

        static Object servicesByNullLoader() {
            return providers(ServiceLoader.load(Greeter.class, null));
        }

        private static Object servicesIn(Executor executor) throws Exception {
            FutureTask<Object> task = new FutureTask<>(Reads::services);
            executor.execute(task);
            return task.get();
        }

        private static List<String> providers(ServiceLoader<Greeter> loader) {
            return loader.stream().map(it -> it.get().getClass().getName()).toList();
        }

        private static String text(InputStream in) throws IOException {
            try (in) {
                return new String(in.readAllBytes(), UTF_8);
            }
        }
    }
}
