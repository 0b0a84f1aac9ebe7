package io.clusterjar.runtime.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.testing.OtherJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX signals")
class TlsKeyCleanupTest {
    /** Starts a TLS node and never closes it. */
    static final class Server {
        private Server() {}

        public static void main(String[] args) throws IOException {
            EmbeddedRedis redis = EmbeddedRedis.builder().tls().start();
            System.out.println(redis.tls().keyStore());
            System.in.read();
        }
    }

    @Tag("slow")
    @Test
    void shouldDeleteKeyFilesOnSigterm(@TempDir Path directory) throws Exception {
        Process jvm =
                OtherJvm.start(System.getProperty("java.home"), List.of("-Djava.io.tmpdir=" + directory), Server.class);
        try {
            assertThat(jvm.inputReader().readLine()).contains("clusterjar-tls-");
            jvm.toHandle().destroy();
            assertThat(jvm.waitFor(20, TimeUnit.SECONDS)).isTrue();
        } finally {
            jvm.destroyForcibly();
        }
        try (Stream<Path> left = Files.list(directory)) {
            assertThat(left).noneMatch(file -> file.toString().contains("clusterjar-tls-"));
        }
    }
}
