package io.clusterjar.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class ClassPreloaderTest {
    private static final String PREFIX = ClassPreloaderTest.class.getName() + "$Sample";

    static final class SampleOwner {}

    static class SampleBase {}

    static final class SampleDerived extends SampleBase {}

    static final class SampleInitialised {}

    /** The verifier loads {@link SampleDerived}, and the initialiser loads {@link SampleInitialised}. */
    static final class SampleListed {
        static final Object VALUE = new SampleInitialised();

        private SampleListed() {}

        static SampleBase create() {
            return new SampleDerived();
        }
    }

    /** Serves one list, and defines the sample classes itself to record which are requested. */
    private static class SampleLoader extends ClassLoader {
        final List<String> requested = new CopyOnWriteArrayList<>();
        final CompletableFuture<Thread> reader = new CompletableFuture<>();
        private final String list;

        SampleLoader(String list) {
            super(ClassPreloaderTest.class.getClassLoader());
            this.list = list;
        }

        ClassPreloader start(int processors) throws ClassNotFoundException {
            return ClassPreloader.start(loadClass(PREFIX + "Owner"), "list.txt", processors);
        }

        void onRequest(String sample) {
            requested.add(sample);
        }

        @Override
        public InputStream getResourceAsStream(String name) {
            reader.complete(Thread.currentThread());
            return new ByteArrayInputStream(list.getBytes(StandardCharsets.UTF_8));
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith(PREFIX)) {
                return super.loadClass(name, resolve);
            }
            onRequest(name.substring(PREFIX.length()));
            try (InputStream in = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
                if (in == null) {
                    throw new ClassNotFoundException(name);
                }
                byte[] bytes = in.readAllBytes();
                return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @Test
    void shouldVerifyButNotInitialiseAClassWhenItFollowsAMissingOne() throws Exception {
        var loader = new SampleLoader(
                "# comment\r\n\r\njava.base/sun.nio.ch.Missing\r\n" + PREFIX + "Missing\r\n" + PREFIX + "Listed\r\n");

        loader.start(2);
        loader.reader.get().join();

        assertThat(loader.requested).containsExactlyInAnyOrder("Owner", "Missing", "Listed", "Base", "Derived");
    }

    @Test
    void shouldStartNoThreadWhenThereIsOneProcessor() throws Exception {
        var loader = new SampleLoader(PREFIX + "Listed");

        loader.start(1).close();

        assertThat(loader.reader).isNotDone();
    }

    @Test
    void shouldEndAfterTheCurrentClassWhenTheRuntimeCloses() throws Exception {
        Thread closer = Thread.currentThread();
        var loading = new CompletableFuture<Thread>();
        var loader = new SampleLoader(PREFIX + "Base\n" + PREFIX + "Listed") {
            @Override
            void onRequest(String sample) {
                super.onRequest(sample);
                if (sample.equals("Base")) {
                    loading.complete(Thread.currentThread());
                    while (!isWaitingForPreloader(closer)) {
                        Thread.onSpinWait();
                    }
                }
            }
        };
        RealTimeRuntime runtime = new RealTimeRuntime("preloading", 1).closing(loader.start(2));
        Thread preloader = loading.get();

        runtime.close();

        assertThat(preloader.isAlive()).isFalse();
        assertThat(loader.requested).containsExactly("Owner", "Base");
    }

    private static boolean isWaitingForPreloader(Thread thread) {
        String stack = Arrays.toString(thread.getStackTrace());
        return stack.contains("Thread.join(") && stack.contains("ClassPreloader.close(");
    }
}
