package io.clusterjar.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code up} takes from configuration files, and how it reports their errors. Every secret contains "hush". */
class UpFilesTest {
    @TempDir
    Path directory;

    /** Starts {@code up} with a file for each argument that is not empty. A semicolon separates its lines. */
    private Invocation up(String flags, String... files) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(("up --port 0 " + flags).split(" ", -1)));
        for (String lines : files) {
            if (!lines.isEmpty()) {
                Path file = directory.resolve(arguments.size() + ".conf");
                arguments.add("--config-file=" + Files.writeString(file, lines.replace(';', '\n')));
            }
        }
        return Invocation.start(directory.resolve("home"), arguments.toArray(new String[0]));
    }

    @ParameterizedTest
    @CsvSource({
        "--sentinel, sentinel monitor shop 127.0.0.1 6379 2;sentinel monitor carts 127.0.0.1 6380 2, shop carts",
        "--sentinel orders, sentinel monitor shop 127.0.0.1 6379 2, orders",
        "--sentinel, '', mymaster"
    })
    void shouldTakeTheMastersOfTheFileWhenSentinelNamesNone(String flags, String file, String expected)
            throws Exception {
        try (Invocation up = up(flags, file)) {
            assertThat(up.awaitOutput("Ctrl-C").out().lines().filter(line -> line.startsWith("Master ")))
                    .map(line -> line.substring("Master ".length(), line.indexOf(':')))
                    .containsExactly(expected.split(" ", -1));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--standalone | availability-zone a | select one with --server-version",
                "--standalone | loadmodule /x/other.so | --config loadmodule=",
                "--standalone | aclfile /no/such/users.acl | set it with --acl-file",
                "--standalone | port 0;tls-port 1;tls-cert-file /no/such.crt | or use --tls for generated",
                "--standalone | sentinel monitor m 127.0.0.1 6379 2 | use --sentinel",
                "--sentinel | sentinel monitor m 127.0.0.1 6379 4 | of --config-file is more than --sentinels=3",
                "--sentinel --sentinel-config auth-user=a | '' | --sentinel-config auth-pass=",
                "--sentinel --sentinel-config port=1 | '' | use --sentinel-port",
                "--sentinel --sentinel-config monitor=a | '' | use --sentinel NAMES",
                "--sentinel --sentinel-config quorum=1 | '' | sentinel monitor line",
                "--config tls-port=1 | '' | use --tls, and --port;",
                "--config include=a.conf | '' | use --config-file,",
                "--tls --config tls-key-file=a.key | '' | --tls generates all certificates unless --config sets",
                "--config requirepass=hush | '' | use --password"
            })
    void shouldNameFlagsAndNoJavaMethodWhenTheStartFails(String flags, String file, String remedy) throws Exception {
        try (Invocation up = up(flags, file)) {
            assertThat(up.fails(2)).contains(remedy).doesNotContain("hush").doesNotContainPattern("\\w\\(|Embedded");
        }
    }

    @Test
    void shouldNameTheLineAndTheFlagWhenTheFileLacksALogin() throws Exception {
        try (Invocation up = up("--standalone --replicas 1", "requirepass hush")) {
            assertThat(up.fails(1))
                    .contains(".conf:1: requirepass ***", "state it with --config masterauth=VALUE")
                    .doesNotContain("hush");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--standalone --replicas 1 | requirepass hush | '' | --config masterauth=VALUE",
                "--standalone --replicas 1 | masterauth hush | '' | state it with --password",
                "--sentinel | requirepass hush;masterauth hush | sentinel monitor m 127.0.0.1 6379 2"
                        + " | --sentinel-config auth-pass=VALUE",
                "--sentinel | replica-priority 0 | '' | --config replica-priority=VALUE"
            })
    void shouldNameTheFlagWhenTheFilesCannotFailOver(String flags, String nodes, String sentinels, String remedy)
            throws Exception {
        try (Invocation up = up(flags, nodes, sentinels)) {
            assertThat(up.exitCode()).isNotZero();
            assertThat(up.err())
                    .contains(".conf:1: ", remedy)
                    .doesNotContain("hush")
                    .doesNotContainPattern("\\w\\(");
        }
    }

    @Test
    void shouldAcceptASecretAsAParameterWhenAFileLacksIt() throws Exception {
        try (Invocation up = up(
                "--standalone --replicas 1 --config masterauth=hush", "requirepass hush;repl-diskless-sync-delay 5")) {
            assertThat(up.awaitOutput("Ctrl-C").out())
                    .contains("set it with --config if needed")
                    .doesNotContain("hush");
        }
    }
}
