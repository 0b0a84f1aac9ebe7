package io.clusterjar.agent.internal.loader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.RedisDeployment;
import io.clusterjar.agent.internal.cache.CacheDirectory;
import io.clusterjar.agent.internal.rewrite.Origin;
import io.clusterjar.agent.internal.rewrite.Rules;
import io.lettuce.core.RedisClient;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import javax.net.SocketFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.opentest4j.AssertionFailedError;
import org.slf4j.spi.SLF4JServiceProvider;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.SpringBootVersion;

class LoaderPoolTest {
    private final Rules rules = new Rules();
    private final LoaderPool pool =
            new LoaderPool(getClass().getClassLoader(), rules, List.of(), CacheDirectory.none());
    private final ApplicationLoader loader = pool.lease().loader();

    public static class Service {
        public static Object proxy() {
            ProxyFactory factory = new ProxyFactory(new Service());
            factory.setProxyTargetClass(true);
            return factory.getProxy(Service.class.getClassLoader());
        }

        @Override
        public String toString() {
            return "service";
        }
    }

    @Test
    void shouldShareOnlyTheJdkTheProductAndJUnit() {
        assertThat(List.of(
                        SocketFactory.class, int.class, RedisDeployment.class, Test.class, AssertionFailedError.class))
                .allSatisfy(type -> assertThat(loader.reload(type)).isSameAs(type));
        assertThat(List.of(Service.class, Service[].class, RedisClient.class))
                .allSatisfy(
                        type -> assertThat(loader.reload(type).getClassLoader()).isSameAs(loader));
    }

    @Test
    void shouldKeepCodeSourcesAndPackageVersions() {
        assertThat(List.of(Service.class, SpringBootVersion.class)).allSatisfy(type -> {
            Class<?> reloaded = loader.reload(type);
            assertThat(reloaded.getProtectionDomain().getCodeSource().getLocation())
                    .hasToString(type.getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toString());
        });
        assertThat(loader.reload(SpringBootVersion.class).getPackage().getImplementationVersion())
                .isEqualTo(SpringBootVersion.getVersion());
    }

    @Test
    void shouldLoadServiceProvidersAndDefineProxies() throws Exception {
        Object provider = ServiceLoader.load(loader.reload(SLF4JServiceProvider.class), loader)
                .findFirst()
                .orElseThrow();
        Object proxy = loader.reload(Service.class).getMethod("proxy").invoke(null);

        assertThat(provider.getClass().getClassLoader()).isSameAs(loader);
        assertThat(proxy).hasToString("service");
        assertThat(proxy.getClass().getSuperclass()).isSameAs(loader.reload(Service.class));
    }

    @Test
    void shouldRewriteEachClassOnceAndReportItsOrigin() {
        Map<String, Origin> origins = new HashMap<>();
        rules.visitApplication((next, context) -> {
            assertThat(origins.put(context.name(), context.origin())).isNull();
            return next;
        });

        for (ApplicationLoader each : List.of(loader, pool.lease().loader())) {
            each.reload(Service.class);
            each.reload(SpringBootVersion.class);
        }

        assertThat(origins)
                .containsEntry(Service.class.getName().replace('.', '/'), Origin.APPLICATION)
                .containsEntry("org/springframework/boot/SpringBootVersion", Origin.LIBRARY);
    }

    @Test
    void shouldFindTheDirectoryWhenItsNameNeedsEncoding(@TempDir Path temp) throws Exception {
        Path root = temp.resolve("my project #1 100%");
        ClassWriter writer = new ClassWriter(0);
        writer.visit(Opcodes.V1_5, Opcodes.ACC_PUBLIC, "a b/Old", null, "java/lang/Object", null);
        Files.write(Files.createDirectories(root.resolve("a b")).resolve("Old.class"), writer.toByteArray());

        try (URLClassLoader source = new URLClassLoader(new URL[] {root.toUri().toURL()})) {
            Class<?> type = new LoaderPool(source, rules, List.of(), CacheDirectory.none())
                    .lease()
                    .loader()
                    .loadClass("a b.Old");

            URL location = type.getProtectionDomain().getCodeSource().getLocation();
            assertThat(Path.of(location.toURI())).isEqualTo(root);
        }
    }

    @Test
    void shouldNameTheFileWhenAClassCannotBeRewritten(@TempDir Path root) throws Exception {
        Files.writeString(root.resolve("Broken.class"), "not a class file");

        try (URLClassLoader source = new URLClassLoader(new URL[] {root.toUri().toURL()})) {
            ApplicationLoader broken = new LoaderPool(source, rules, List.of(), CacheDirectory.none())
                    .lease()
                    .loader();

            assertThatThrownBy(() -> broken.loadClass("Broken"))
                    .isInstanceOf(LinkageError.class)
                    .hasMessageContainingAll("cannot rewrite", "Broken.class");
            assertThatThrownBy(() -> broken.loadClass("Missing")).isInstanceOf(ClassNotFoundException.class);
        }
    }

    @Test
    void shouldReuseALoaderOnlyWhenItWasReturned() {
        LoaderPool.Lease returned = pool.lease();
        LoaderPool.Lease discarded = pool.lease();
        returned.close();
        returned.close();
        discarded.discard();
        discarded.close();

        assertThat(pool.lease().loader()).isSameAs(returned.loader());
        assertThat(pool.lease().loader()).isNotIn(loader, returned.loader(), discarded.loader());
        pool.close();
        assertThatThrownBy(pool::lease).hasMessageContaining("closed");
    }
}
