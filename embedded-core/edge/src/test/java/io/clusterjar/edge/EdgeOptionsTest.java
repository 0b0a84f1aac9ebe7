package io.clusterjar.edge;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.clusterjar.RedisModule;
import io.clusterjar.ServerVersion;
import io.clusterjar.edge.internal.options.EdgeDescription;
import io.clusterjar.edge.internal.options.EdgeOption;
import io.clusterjar.edge.internal.options.EdgeOptions;
import io.clusterjar.testing.FreePorts;
import io.clusterjar.testing.Repository;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The table that Spring properties and command-line flags bind to. In a line of settings, {@code ~x} is a file. */
class EdgeOptionsTest {
    /** The methods whose arguments are not text, those that are not options, and one that the front ends decide. */
    private static final Set<String> UNBOUND = Set.of("listener", "start", "shutdownHook");

    @TempDir
    Path directory;

    @BeforeEach
    void writeFiles() throws IOException {
        for (String name : List.of("a", "b", "c")) {
            Files.writeString(file(name), "in-" + name + "\n");
        }
        Files.writeString(file("two"), "secret\nsecret\n");
        Files.writeString(file("empty"), "\n");
        Files.writeString(file("latin"), "secret\u00e9", ISO_8859_1);
    }

    /** Returns settings, each with the builder calls that must have the same effect. */
    private Map<String, Consumer<EdgeRedisBuilder>> examples() {
        Path a = file("a");
        Path b = file("b");
        Path c = file("c");
        Map<String, Consumer<EdgeRedisBuilder>> examples = new LinkedHashMap<>();
        examples.put("name=shop", it -> it.name("shop"));
        examples.put("bind=127.0.0.1,::1", it -> it.bind("127.0.0.1", "::1"));
        examples.put("port=7000", it -> it.port(7000));
        examples.put("http=[::1]:9121", it -> it.http("::1", 9121));
        examples.put("version=valkey-9.1", it -> it.version(ServerVersion.VALKEY_9_1));
        examples.put("modules=search,JSON", it -> it.modules(RedisModule.JSON, RedisModule.SEARCH));
        examples.put("config=hz=20;maxmemory=1gb", it -> it.config("hz", "20").config("maxmemory", "1gb"));
        examples.put("config-file=~a;~b", it -> it.configFile(a).configFile(b));
        examples.put("password=p,q", it -> it.password("p,q"));
        examples.put("password-file=~a", it -> it.password("in-a"));
        examples.put("acl-file=~a", it -> it.aclFile(a));
        examples.put("tls-directory=~.", it -> it.tls(file(".")));
        examples.put("tls-cert=~a tls-key=~b tls-ca=~c", it -> it.tls(a, b, c));
        examples.put("chronicle-entries=5000000000 chronicle-average-bytes=7", it -> it.chronicle(5_000_000_000L, 7));
        examples.put("restore-from=~gone", it -> it.restoreFrom(file("gone")));
        examples.put("restore-replacing=~a", it -> it.restoreReplacing(a));
        examples.put(
                "backup-directory=~new backup-interval=6h backup-keep=4",
                it -> it.backups(file("new"), Duration.ofHours(6), 4));
        examples.put("confirm-replies=true", it -> it.confirmReplies(true));
        examples.put("confirm-replies=false", it -> it.confirmReplies(false));
        examples.put("peers=a:1,b:1;c:1", it -> it.peers("a:1", "b:1", "c:1"));
        examples.put(
                "peers=all:1 machines=5 replicas=2 min-replicas-to-write=1",
                it -> it.peers("all:1", 5).replicas(2).minReplicasToWrite(1));
        upstreams().forEach((settings, upstream) -> {
            examples.put(settings.replace("X", "replica-of"), it -> it.replicaOf(upstream));
            examples.put(settings.replace("X", "outbox") + " outbox-stream=s", it -> it.outbox(upstream, "s"));
        });
        Map.<String, Consumer<EdgeRedisBuilder>>of(
                        "outbox-max-events=5", it -> it.outboxLimit(5, 64 << 20),
                        "outbox-max-bytes=9 outbox-wait-for-fsync=false", it -> it.outboxLimit(1_000_000, 9),
                        "outbox-wait-for-replicas=2", it -> it.outboxWaitForReplicas(2),
                        "outbox-wait-for-fsync=true", it -> it.outboxWaitForFsync(true))
                .forEach((settings, calls) -> examples.put(
                        "outbox=c:1 outbox-stream=s " + settings,
                        calls.andThen(it -> it.outbox(Upstream.at("c", 1), "s"))));
        return examples;
    }

    private Map<String, Upstream> upstreams() {
        Upstream central = Upstream.at("central", 6379);
        return Map.of(
                "X=[::1]:7000", Upstream.at("::1", 7000),
                "X=central:6379 X-password=p X-tls-ca=~a", central.password("p").tls(file("a")),
                "X=central:6379 X-tls-ca=~a X-tls-check-host=true",
                        central.tls(file("a")).checkingHostName(),
                "X=central:6379 X-tls-ca=~a X-tls-check-host=false",
                        central.tls(file("a")).checkingHostName(false),
                "X=central:6379 X-tls-check-host=false", central.checkingHostName(false),
                "X=central:6379 X-user=u X-password-file=~b", central.user("u", "in-b"),
                "X=central:6379 X-tls-cert=~a X-tls-key=~b X-tls-ca=~c", central.tls(file("a"), file("b"), file("c")));
    }

    @Test
    void shouldHaveAnOptionForEveryBuilderMethod() {
        Stream<String> methods = Stream.of(EdgeRedisBuilder.class.getMethods())
                .filter(method -> method.getDeclaringClass() == EdgeRedisBuilder.class)
                .map(Method::getName)
                .filter(name -> !UNBOUND.contains(name));
        Stream<String> upstreamMethods = Stream.of(Upstream.class.getMethods())
                .filter(method -> method.getReturnType() == Upstream.class)
                .map(Method::getName)
                .filter(name -> !name.equals("at"));

        assertThat(EdgeOptions.ALL)
                .extracting(EdgeOption::method)
                .as("add a row to EdgeOptions for each new builder method")
                .hasSameElementsAs(Stream.concat(Stream.of("builder"), Stream.concat(methods, upstreamMethods))
                        .toList());
    }

    @Tag("slow")
    @Test
    void shouldHaveTheEffectOfTheBuilderMethodWhenAnOptionIsSet() {
        examples().forEach((settings, calls) -> {
            EdgeRedisBuilder expected = EdgeRedis.builder(directory);
            calls.accept(expected);

            assertThat(describe(settings).builder())
                    .as(settings)
                    .usingRecursiveComparison()
                    .isEqualTo(expected)
                    .isNotEqualTo(EdgeRedis.builder(directory));
        });
        String all = " directory= " + String.join(" ", examples().keySet());
        assertThat(EdgeOptions.ALL).allSatisfy(option -> assertThat(all).contains(" " + option.name() + "="));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            directory=                                   | --directory is empty
            directory=classpath:data                     | --directory=classpath:data must be a path in the file system
            port=x                                       | --port=x is not a whole number
            port=4294967297                              | --port=4294967297 is out of range
            port=70000                                   | --port=70000 is not within 1 to 65535
            http=9121                                    | --http=9121 must have the form HOST:PORT
            http=127.0.0.1:70000                         | --http: port=70000 is not within
            tls-directory=                               | --tls-directory is empty
            tls-directory=~. tls-cert=~a                 | --tls-directory and --tls-cert exclude each other
            backup-directory=~a backup-keep=2            | --backup-directory requires --backup-interval
            backup-keep=2                                | --backup-keep requires --backup-directory
            replica-of=c:1 replica-of-tls-check-host=true | --replica-of-tls-check-host requires --replica-of-tls-ca
            version=redis-1                              | --server-version=
            config=hz                                    | --config="hz" must have the form "name=value"
            acl-file=missing.acl                         | --acl-file=missing.acl does not exist
            acl-file=                                    | --acl-file is empty
            password=                                    | --password is empty
            password=secret password-file=~a             | --password and --password-file exclude each other
            password-file=~two                           | must contain one line, but has 2
            password-file=~empty                         | must contain one line, but has 0
            password-file=~latin                         | is not valid UTF-8
            password-file=~.                             | --password-file: Cannot read
            tls-cert=~a tls-ca=~b                        | --tls-cert requires --tls-key
            tls-key=~a                                   | --tls-key requires --tls-cert
            chronicle-entries=5                          | --chronicle-entries requires --chronicle-average-bytes
            chronicle-entries=5 chronicle-average-bytes=-1 | --chronicle-average-bytes=-1
            restore-from=~a restore-replacing=~b         | --restore-replacing and --restore-from exclude each other
            outbox=c:1                                   | --outbox requires --outbox-stream
            outbox=c:1 outbox-stream=a}                  | --outbox-stream=a} has a }
            outbox-wait-for-replicas=1                   | --outbox-wait-for-replicas requires --outbox
            outbox-wait-for-fsync=maybe                  | --outbox-wait-for-fsync=maybe is neither true nor false
            outbox=c:1 outbox-stream=s outbox-max-bytes=0 | --outbox-max-bytes=0 must be at least 1
            peers=a                                      | --peers=a is not host:port
            peers=a:1,b:1 machines=2                     | --machines requires one DNS name in --peers
            replicas=1                                   | --replicas requires --peers
            replica-of=central                           | --replica-of=central must have the form HOST:PORT
            replica-of=redis://u:secret@central:6379     | --replica-of must have the form HOST:PORT
            replica-of=central:70000                     | --replica-of: port=70000 is not within
            replica-of=central:1 replica-of-user=u       | --replica-of-user requires --replica-of-password
            replica-of-password=secret                   | --replica-of-password requires --replica-of
            """)
    void shouldNameTheSettingAsTypedWhenItIsInvalid(String settings, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> describe(settings).builder())
                .withMessageContaining(message)
                .withMessageNotContaining("secret");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            config=replicaof=central | use --replica-of
            config=tls-port=7000     | use --port, and --tls-directory for TLS
            peers=127.0.0.1:7000 replicas=0 min-replicas-to-write=1 | --min-replicas-to-write=1 exceeds --replicas=0
            config=dir=data          | pass the directory to --directory
            bind=-127.0.0.1          | --bind=-127.0.0.1 needs an address that is not optional
            """)
    void shouldNameFlagsInPlaceOfMethodsWhenTheStartFails(String settings, String message) {
        EdgeDescription description = describe(settings);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> description.start(description.builder()).close())
                .withMessageContaining(message);
    }

    @Test
    void shouldRefuseMissingPeersWhenTheDirectoryBelongsToASite() throws IOException {
        int port = FreePorts.consecutive(2);
        EdgeDescription site = describe("replicas=0 port=" + port + " peers=127.0.0.1:" + port);
        site.start(site.builder()).close();
        EdgeDescription alone = describe("name=alone");

        for (String record : List.of(Files.readString(file("deployment.conf")), "", "\0\0\0")) {
            Files.writeString(file("deployment.conf"), record);
            for (int attempt = 0; attempt < 2; attempt++) { // the first one sets a damaged record aside
                assertThatIllegalArgumentException()
                        .isThrownBy(() -> alone.start(alone.builder()).close())
                        .withMessageContaining("contains a machine of a cluster. Set --peers");
            }
        }
    }

    @Test
    void shouldNotShowTheValueOfAMalformedParameter() {
        EdgeDescription description = describe("config=requirepass\tsecret==");

        assertThatIllegalArgumentException()
                .isThrownBy(description::builder)
                .withMessage("--config=\"requirepass\" must have the form \"name=value\"");
    }

    @Test
    void shouldReadTheSamePasswordWhenAnEditorSavedItsFile() throws IOException {
        for (Charset charset : List.of(UTF_8, UTF_16LE)) {
            Files.writeString(file("a"), "\ufeffp\u00e4ss word\r\n", charset);

            assertThat(describe("password-file=~a").builder().settings().password())
                    .isEqualTo("p\u00e4ss word");
        }
    }

    @Test
    void shouldKeepTheSpacesOfAPasswordWhenItsFileEndsWithBlankLines() throws IOException {
        Files.writeString(file("a"), " secret \r\n  \r\n\r\n\t");

        assertThat(describe("password-file=~a").builder().settings().password()).isEqualTo(" secret ");
    }

    @Test
    void shouldListEveryOptionInTheManual() throws IOException {
        List<String> rows = Files.readAllLines(Repository.ROOT.resolve("docs/reference/properties.md")).stream()
                .filter(line -> line.contains("| `clusterjar.edge.") && line.contains("| `--"))
                .toList();

        assertThat(rows)
                .zipSatisfy(
                        EdgeOptions.ALL,
                        (row, option) -> assertThat(row)
                                .contains(
                                        option.method() + "(",
                                        "| `" + option.property() + "` | `" + option.flag() + "` |"));
    }

    private Path file(String name) {
        return directory.resolve(name);
    }

    private EdgeDescription describe(String settings) {
        Map<String, List<String>> texts = new LinkedHashMap<>(Map.of("directory", List.of(directory.toString())));
        for (String setting : settings.split(" ", -1)) {
            String[] parts = setting.split("=", 2);
            texts.put(
                    parts[0],
                    Arrays.stream(parts[1].split(";", -1))
                            .map(text -> text.startsWith("~")
                                    ? file(text.substring(1)).toString()
                                    : text)
                            .toList());
        }
        EdgeDescription description = new EdgeDescription(EdgeOptions.ALL, EdgeOption::flag);
        for (EdgeOption option : EdgeOptions.ALL) {
            if (texts.containsKey(option.name())) {
                description.set(option, option.flag(), texts.remove(option.name()));
            }
        }
        assertThat(texts).as("unknown options").isEmpty();
        return description;
    }
}
