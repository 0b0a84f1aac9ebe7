package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.ServerVersion;
import io.clusterjar.testing.FreePorts;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;

/** The Spring properties of a deployment have their documented defaults and effects. */
class DeploymentPropertiesTest {
    @Tag("slow")
    @Test
    void shouldStartOneNodeWhenMastersIsNotSet(@TempDir Path directory) throws IOException {
        int port = FreePorts.next();
        try (ConfigurableApplicationContext context = run(
                "clusterjar.enabled=true",
                "clusterjar.port=" + port,
                "clusterjar.directory=" + directory,
                "clusterjar.password=secret",
                "clusterjar.config.maxmemory-policy=allkeys-lru")) {
            EmbeddedRedis redis = context.getBean(EmbeddedRedis.class);
            Environment environment = context.getEnvironment();

            assertThat(redis.addresses()).containsExactly("127.0.0.1:" + port);
            assertThat(redis.password()).isEqualTo("secret");
            assertThat(redis.initialMaster().execute("CONFIG", "GET", "maxmemory-policy"))
                    .isEqualTo(List.of("maxmemory-policy", "allkeys-lru"));
            assertThat(directory.resolve("node-1")).isDirectory();
            assertThat(environment.getProperty("spring.data.redis.host")).isEqualTo("127.0.0.1");
            assertThat(environment.getProperty("spring.data.redis.port", Integer.class))
                    .isEqualTo(port);
            assertThat(environment.getProperty("spring.data.redis.password")).isEqualTo("secret");
        }
    }

    @Test
    void shouldStartAClusterWhenMastersIsSet() {
        try (ConfigurableApplicationContext context =
                run("clusterjar.enabled=true", "clusterjar.masters=3", "clusterjar.replicas=1")) {
            EmbeddedCluster cluster = context.getBean(EmbeddedCluster.class);
            SimpleMeterRegistry registry = new SimpleMeterRegistry();
            context.getBean(MeterBinder.class).bindTo(registry);

            assertThat(cluster.masters()).hasSize(3);
            assertThat(cluster.replicas()).hasSize(3);
            assertThat(context.getEnvironment().getProperty("spring.data.redis.cluster.nodes"))
                    .isEqualTo(String.join(",", cluster.addresses()));
            assertThat(registry.getMeters())
                    .extracting(meter -> meter.getId().getName())
                    .contains(
                            "clusterjar.clients",
                            "clusterjar.commands",
                            "clusterjar.epoch",
                            "clusterjar.keys",
                            "clusterjar.memory.used",
                            "clusterjar.replication.lag");
        }
    }

    @Tag("slow")
    @Test
    void shouldApplyTheVersionAndTheFilesWhenTheyAreSet(@TempDir Path files) throws IOException {
        try (ConfigurableApplicationContext context = run(
                "clusterjar.enabled=true",
                "clusterjar.version=valkey-9.1",
                "clusterjar.config-file=" + write(files.resolve("redis.conf"), "hz 20"),
                "clusterjar.acl-file=" + write(files.resolve("users.acl"), "user shop on >secret"),
                "clusterjar.initial-data=" + write(files.resolve("data.txt"), "SET key loaded"))) {
            ClusterNode node = context.getBean(EmbeddedRedis.class).initialMaster();

            assertThat(node.version()).isEqualTo(ServerVersion.VALKEY_9_1);
            assertThat(node.execute("CONFIG", "GET", "hz")).isEqualTo(List.of("hz", "20"));
            assertThat(node.execute("ACL", "USERS")).isEqualTo(List.of("default", "shop"));
            assertThat(node.execute("GET", "key")).isEqualTo("loaded");
        }
    }

    /** Returns the path with slashes, because a backslash is an escape in a property. */
    private static String write(Path file, String line) throws IOException {
        return Files.writeString(file, line + "\n").toString().replace('\\', '/');
    }

    private static ConfigurableApplicationContext run(String... properties) {
        return new SpringApplicationBuilder(SampleApplication.class)
                .properties(properties)
                .run();
    }
}
