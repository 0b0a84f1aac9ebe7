package io.clusterjar.api.lifecycle;

import static io.clusterjar.api.lifecycle.AnnouncedHostScenarios.HOST;
import static io.clusterjar.api.lifecycle.AnnouncedHostScenarios.HOST_V6;
import static io.clusterjar.api.lifecycle.AnnouncedHostScenarios.firstMasterHost;
import static io.clusterjar.api.lifecycle.AnnouncedHostScenarios.warningsOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.EmbeddedSentinelBuilder;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;

/** The addresses at which servers accept clients. They run only in the namespace of {@link AnnouncedHostTest}. */
final class BindScenarios {
    /** A name of 127.0.1.1, as Debian gives to the machine. */
    static final String OWN_NAME = "debian.test";

    private static final String LOOPBACK = "127.0.0.1";

    private BindScenarios() {}

    static Map<String, Executable> all(Path scratch) {
        Map<String, Executable> all = new LinkedHashMap<>();
        all.put("IPv6 loopback and a host", () -> listens("::1 " + HOST, LOOPBACK, "::1", HOST));
        all.put("host and optional IPv6 wildcard", () -> listens(HOST + " -::*", LOOPBACK, "::1", HOST, HOST_V6));
        all.put("host and IPv6 wildcard", () -> listens(HOST + " ::*", LOOPBACK, "::1", HOST, HOST_V6));
        all.put("loopback and IPv6 wildcard", () -> listens(LOOPBACK + " -::*", LOOPBACK, "::1", HOST_V6));
        all.put("announced loopback name", BindScenarios::loopbackName);
        all.put("default user with a password", () -> {
            assertProtected(
                    announcing(HOST)
                            .config("user", "default on >pw ~* &* +@all")
                            .config("masterauth", "pw"),
                    false);
        });
        all.put("password of another user", () -> {
            Path acl = Files.write(
                    scratch.resolve("users.acl"),
                    List.of("user default on nopass ~* &* +@all", "user app on >pw ~* &* +@all"));
            assertProtected(announcing(HOST).aclFile(acl).password("pw"), true);
        });
        all.put("disabled default user", () -> {
            Path acl = Files.write(
                    scratch.resolve("off.acl"), List.of("user default off nopass", "user app on >pw ~* &* +@all"));
            assertProtected(announcing(HOST).aclFile(acl).password("pw"), true);
        });
        return all;
    }

    private static void listens(String bind, String... expected) throws Throwable {
        assertThat(warningsOf(() -> {
                    try (EmbeddedRedis redis =
                            EmbeddedRedis.builder().config("bind", bind).start()) {
                        assertThat(Stream.of(LOOPBACK, "127.0.0.2", "::1", HOST, HOST_V6))
                                .filteredOn(host -> accepts(host, redis.port()))
                                .containsExactly(expected);
                    }
                }))
                .isEmpty();
    }

    private static boolean accepts(String host, int port) {
        try (Socket socket = new Socket(host, port)) {
            return socket.isConnected();
        } catch (ConnectException refused) {
            return false;
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static EmbeddedSentinelBuilder announcing(String host) {
        return EmbeddedSentinel.builder().config("bind", "0.0.0.0").config("replica-announce-ip", host);
    }

    private static void loopbackName() throws Throwable {
        assertThat(warningsOf(() -> EmbeddedRedis.builder()
                        .replicas(1)
                        .config("bind", "0.0.0.0")
                        .config("replica-announce-ip", OWN_NAME)
                        .start()
                        .close()))
                .isEmpty();
    }

    private static void assertProtected(EmbeddedSentinelBuilder builder, boolean expected) throws Throwable {
        assertThat(warningsOf(() -> assertThat(firstMasterHost(builder)).isEqualTo(expected ? LOOPBACK : HOST)))
                .hasSize(expected ? 1 : 0);
    }
}
