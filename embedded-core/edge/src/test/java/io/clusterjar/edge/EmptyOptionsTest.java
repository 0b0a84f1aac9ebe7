package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.clusterjar.edge.internal.options.EdgeDescription;
import io.clusterjar.edge.internal.options.EdgeOption;
import io.clusterjar.edge.internal.options.EdgeOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An empty value usually comes from a variable that was meant to be set. */
class EmptyOptionsTest {
    private final EdgeDescription description = new EdgeDescription(EdgeOptions.ALL, EdgeOption::flag);

    private static void assertRefused(ThrowingCallable call, String message) {
        assertThatIllegalArgumentException().isThrownBy(call).withMessageContaining(message);
    }

    private static EdgeOption option(String name) {
        return EdgeOptions.ALL.stream()
                .filter(option -> option.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "directory",
                "peers",
                "replica-of",
                "outbox",
                "backup-directory",
                "confirm-replies",
                "config-file",
                "password",
                "acl-file",
                "outbox-tls-check-host"
            })
    void shouldRefuseAnEmptyOrBlankValueWhenTheOptionProtectsData(String name) {
        for (List<String> texts : List.of(List.<String>of(), List.of(""), List.of(" \t"))) {
            assertRefused(() -> description.set(option(name), "--" + name, texts), "--" + name + " is empty");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"name", "port", "http", "modules", "config", "restore-from", "replica-of-user"})
    void shouldLeaveAnotherOptionUnsetWhenItsValueIsEmpty(String name) {
        description.set(option(name), "--" + name, List.of(" "));

        assertThat(description.has(name)).isFalse();
    }

    /** With one address less, the machines would found a smaller site. */
    @ParameterizedTest
    @ValueSource(strings = {"a:1,,c:1", "a:1,b:1,", " ,b:1", "a:1;;c:1"})
    void shouldRefuseThePeersWhenOneIsEmpty(String texts) {
        EdgeOption peers = option("peers");

        assertRefused(
                () -> description.set(peers, "--peers", List.of(texts.split(";", -1))), "--peers has an empty entry");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " "})
    void shouldRefuseAnEmptyOrBlankArgumentOfTheBuilder(String text) {
        Path path = Path.of(OS.WINDOWS.isCurrentOs() ? "" : text); // Windows has no blank path
        EdgeRedisBuilder builder = EdgeRedis.builder(Path.of("unused"));
        Upstream central = Upstream.at("127.0.0.1", 1);

        assertRefused(() -> builder.peers(text), "is not host:port");
        assertRefused(() -> builder.peers(text, 3), "is not host:port");
        assertRefused(() -> Upstream.at(text, 6379), "is not a host name");
        assertRefused(() -> builder.outbox(central, text), "stream is empty");
        assertRefused(() -> builder.backups(path, Duration.ofHours(1), 1), "directory is empty");
        assertRefused(() -> EdgeRedis.builder(path), "directory is empty");
        assertRefused(() -> builder.tls(path), "directory is empty");
        assertRefused(() -> builder.password(text), "password is empty");
        assertRefused(() -> central.password(text), "password is empty");
    }
}
