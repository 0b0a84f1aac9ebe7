package io.clusterjar.frameworks;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.StartFailedException;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The error for files that cannot replicate names the attribute or property that states the missing setting. */
class FileAdviceTest {
    @TempDir
    Path directory;

    @Retention(RetentionPolicy.RUNTIME)
    @interface Declared {
        int replicas() default 1;

        String[] config() default {};

        String[] configFile() default {};
    }

    @Declared(config = "requirepass=secret", configFile = "redis.conf")
    static class PasswordInConfig {}

    @Test
    void shouldNameTheAttributeWhenAnAnnotationPassesOnlyRequirepass() throws IOException {
        DeploymentDescription description = AnnotationBinder.bind(
                        DeploymentMode.STANDALONE, PasswordInConfig.class.getAnnotation(Declared.class))
                .with("configFile", "configFile", write("hz 20"));

        assertThatThrownBy(() -> start(description))
                .isInstanceOf(StartFailedException.class)
                .hasMessageEndingWith("state it with config = \"masterauth=..\"");
    }

    @Test
    void shouldNameThePropertyWhenPropertiesLoadTheFile() throws IOException {
        DeploymentDescription description = properties(write("requirepass secret"));

        assertThatThrownBy(() -> start(description))
                .hasMessageContaining("redis.conf:1: requirepass ***")
                .hasMessageEndingWith("state it with clusterjar.config.masterauth=..");
        start(description.with("config", "clusterjar.config", Map.of("masterauth", "secret")));
    }

    @Test
    void shouldNameThePropertyWhenTheFileLacksTlsReplication() throws IOException {
        Files.writeString(directory.resolve("a.pem"), "");
        DeploymentDescription description = properties(
                write("port 0\ntls-port 6379\ntls-cert-file a.pem\ntls-key-file a.pem\ntls-ca-cert-file a.pem"));

        assertThatThrownBy(() -> start(description)).hasMessageEndingWith("use clusterjar.config.tls-replication=yes");
    }

    private static DeploymentDescription properties(List<String> files) {
        return DeploymentDescription.of(DeploymentMode.STANDALONE)
                .with("replicas", "clusterjar.replicas", 1)
                .with("configFile", "clusterjar.config-file", files);
    }

    private List<String> write(String text) throws IOException {
        return List.of(Files.writeString(directory.resolve("redis.conf"), text).toString());
    }

    private static void start(DeploymentDescription description) {
        description.start(type -> type).close();
    }
}
