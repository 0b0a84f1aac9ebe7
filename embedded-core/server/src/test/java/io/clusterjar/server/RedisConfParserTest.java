package io.clusterjar.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.engine.acl.AclSyntax;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ConfigSource;
import io.clusterjar.engine.config.FatalConfigException;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.profile.ServerProfile;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RedisConfParserTest {
    @TempDir
    private Path directory;

    private final ServerConfig config = ServerConfig.redisDefaults(ServerProfile.REDIS_7_2);

    private ServerConfReader parser() {
        config.setLenient(true);
        return new ServerConfReader(config, directory, false);
    }

    private static void read(ServerConfReader parser, String text) {
        parser.read(ConfigSource.of("redis.conf", text));
    }

    @Test
    void shouldSkipADirectiveOfALaterReleaseOnlyAtItsDefault() {
        ServerConfReader parser = parser();

        read(parser, "backup-sealed-ttl 9\n");
        read(parser, "backup-sealed-ttl 0\n");
        parser.validate();

        assertThat(parser.notApplied()).singleElement().asString().startsWith("redis.conf:1: backup-sealed-ttl (");

        read(parser, "backup-sealed-ttl 5\n");
        assertThatThrownBy(parser::validate).hasMessageContaining("needs Redis 8.10");
    }

    @Test
    void shouldApplyFileAndItsIncludes() throws IOException {
        Files.createDirectory(directory.resolve("data"));
        Files.writeString(directory.resolve("b.conf"), "timeout 7\nport 7002\n");
        Files.writeString(directory.resolve("a.conf"), "port 7001\n");
        ServerConfReader parser = parser();

        read(parser, """
                # a comment
                include *.conf
                  save 900 1
                save 300 10
                bind "127.0.0.1" '::1'
                logfile ""
                dir data
                client-output-buffer-limit replica 256mb 64mb 60
                user alice on >secret ~* +@all
                unixsocket /tmp/redis.sock
                """);

        assertThat(config.number(ConfigKey.PORT)).isEqualTo(7002);
        assertThat(config.number(ConfigKey.TIMEOUT)).isEqualTo(7);
        assertThat(config.savePoints()).containsExactly(900, 1, 300, 10);
        assertThat(config.text(ConfigKey.BIND)).isEqualTo("127.0.0.1 ::1");
        assertThat(config.users()).containsExactly("alice on >secret ~* +@all");
        assertThat(parser.directory()).isEqualTo(directory.resolve("data"));
        assertThat(config.ignoredParameters()).containsKey("unixsocket").doesNotContainKey("port");
    }

    /** As with {@code glob(3)}, a pattern may match nothing, and wildcards skip hidden files. */
    @ParameterizedTest
    @CsvSource({
        "nowhere/*.conf, ''",
        "c*.conf, ''",
        "*.conf, a b",
        "*, a b",
        ".*.conf, hidden",
        "[^a].conf, b",
        "[!a].conf, b",
        "?.conf, a b",
        "*/d.conf, 1d 2d",
        "./?/*.conf, 1d 2d 2e",
        "2/../1/*.conf, 1d",
        "[12]/e.conf, 2e",
        "HERE/*/e.conf, 2e",
    })
    void shouldIncludeFilesThatMatchGlob(String pattern, String read) throws IOException {
        for (String file : List.of("a", "b", ".hidden", "1/d", "2/d", "2/e")) {
            Path path = directory.resolve(file + ".conf");
            Files.createDirectories(path.getParent());
            Files.writeString(path, "user " + file.replaceAll("[./]", "") + " on\n");
        }

        read(parser(), "include " + pattern.replace("HERE", directory.toString()) + "\n");

        assertThat(String.join(" ", config.users()).replace(" on", "")).isEqualTo(read);
    }

    @Test
    void shouldRefuseALogThatItCannotWrite() throws IOException {
        ServerConfReader parser = parser();
        read(parser, "logfile logs/redis.log\n");
        assertThatExceptionOfType(FatalConfigException.class)
                .isThrownBy(parser::validate)
                .satisfies(error -> assertThat(error.report("7.2.5"))
                        .isEqualTo("\n*** FATAL CONFIG FILE ERROR (Redis 7.2.5) ***\n"
                                + "Can't open the log file: No such file or directory\n"));
        Files.createDirectory(directory.resolve("logs"));
        parser.validate();
        read(parser, "logfile logs\n");
        assertThatExceptionOfType(FatalConfigException.class)
                .isThrownBy(parser::validate)
                .withMessage("Can't open the log file: "
                        + (OS.WINDOWS.isCurrentOs() ? "Permission denied" : "Is a directory"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "port                    | wrong number of arguments",
                "port 7000 # the first   | wrong number of arguments",
                "port seven              | argument couldn't be parsed into an integer",
                "requirepass two words   | wrong number of arguments",
                "slave-priority x        | argument couldn't be parsed into an integer",
                "save 900                | Invalid save parameters",
                "replicaof 127.0.0.1     | wrong number of arguments",
                "replicaof 127.0.0.1 x   | Invalid master port",
                "availability-zone a | Bad directive or wrong number of arguments: availability-zone is not a parameter of"
                        + " redis-7.2. It exists in valkey-8.1, valkey-9.1; select one with --server-version",
                "rename-command get      | Bad directive or wrong number of arguments",
                "include a.conf b.conf   | Bad directive or wrong number of arguments",
                "maxclients \"10         | Unbalanced quotes in configuration line",
                "appendonly maybe        | argument must be 'yes' or 'no'",
                "replicaof               | wrong number of arguments",
                "oom-score-adj-values    | wrong number of arguments",
                "shutdown-on-sigint      | argument(s) must be one of the following: default, save, nosave, now, force",
                "appendfilename \"\"       | appendfilename can't be empty",
                "list-max-ziplist-value  | Bad directive or wrong number of arguments",
                "list-max-ziplist-value 1 2 | Bad directive or wrong number of arguments",
                "bind a b c d e f g h i j k l m n o p q | Too many bind addresses specified.",
            })
    void shouldReportInvalidLineAsRedisDoes(String line, String reason) {
        assertThatExceptionOfType(FatalConfigException.class)
                .isThrownBy(() -> read(parser(), "# first\n\n" + line + "\n"))
                .satisfies(error -> assertThat(error.report("7.2.5"))
                        .isEqualTo(
                                "\n*** FATAL CONFIG FILE ERROR (Redis 7.2.5) ***\nReading the configuration file, at "
                                        + "line 3\n>>> '" + line + "'\n" + reason + "\nThe line is in redis.conf\n"));
    }

    /** {@code redis-server} 7.2 starts with each of these lines and reports this value. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "save                              | save | ~~",
                "save 900 1;save                   | save | ~~",
                "save;save \"900 1\"                 | save | 900 1",
                "bind                              | bind | ~~",
                "latency-tracking-info-percentiles | latency-tracking-info-percentiles | ~~",
                "replicaof \"127.0.0.1 7000\"        | replicaof | 127.0.0.1 7000",
                "client-output-buffer-limit;hz 7   | hz | 7",
                "sentinel;hz 7                     | hz | 7",
                "list-max-ziplist-entries 512      | list-max-listpack-size | -2",
                "list-max-ziplist-value x          | list-max-listpack-size | -2",
                "LUA-replicate-commands no;hz 7    | hz | 7",
            })
    void shouldAcceptALineWhenRedisDoes(String lines, String parameter, String value) {
        read(parser(), lines.replace(';', '\n'));

        assertThat(config.decodedText(parameter)).isEqualTo(value);
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, true, CRLF", "UTF-16LE, true, CRLF", "UTF-16BE, true, LF", "UTF-8, false, CR"})
    void shouldReadTheSameValuesWhenTheEncodingOrLineEndDiffers(String charset, boolean bom, String end)
            throws IOException {
        String separator = end.replace("CR", "\r").replace("LF", "\n");
        String start = bom ? "\uFEFF" : "";
        Path file = directory.resolve("a.conf");
        Files.writeString(
                file, start + "hz 7\n# x\ninclude b.conf\n".replace("\n", separator), Charset.forName(charset));
        Files.writeString(directory.resolve("b.conf"), start + "requirepass s\u00e9cret", Charset.forName(charset));

        parser().read(file);

        assertThat(config.number(ConfigKey.HZ)).isEqualTo(7);
        assertThat(config.text(ConfigKey.REQUIREPASS)).isEqualTo("s\u00c3\u00a9cret");
    }

    @Test
    void shouldKeepARuleTogetherWhenItIsQuoted() {
        read(parser(), "user a on \">two words\" '>say \"x\"' \"(~a +get)\"\n");

        assertThat(AclSyntax.split(config.users().get(0)))
                .containsExactly("a", "on", ">two words", ">say \"x\"", "(~a +get)");
    }

    @Test
    void shouldNameTheIncludedFileWhenItHasAnErrorOrFormsACycle() throws IOException {
        Path top = Files.writeString(directory.resolve("a.conf"), "include b.conf\n");
        Path included = Files.writeString(directory.resolve("b.conf"), "hz 7\ninclude ./a.conf\n");

        assertThatExceptionOfType(FatalConfigException.class)
                .isThrownBy(() -> parser().read(top))
                .satisfies(error -> assertThat(error.report("7.2.5"))
                        .endsWith("at line 2\n>>> 'include ./a.conf'\ninclude cycle: " + top + " -> " + included
                                + " -> " + top + "\nThe line is in " + included + "\n"));
    }

    @Test
    void shouldReadFilesWhoseCommentsAreNotUtf8() throws IOException {
        Files.writeString(
                directory.resolve("a.conf"), "# f\u00fcr sp\u00e4ter\ntimeout 7\n", StandardCharsets.ISO_8859_1);
        Files.writeString(directory.resolve("b.conf"), "# f\u00fcr sp\u00e4ter\nrequirepass geheimnistr\u00e4ger\n");
        read(parser(), "include a.conf\ninclude b.conf\n");
        assertThat(config.number(ConfigKey.TIMEOUT)).isEqualTo(7);
        assertThat(config.password()).isEqualTo("geheimnistr\u00e4ger");
    }

    /** Keys and passwords are bytes, which Redis writes verbatim or as {@code \xHH}. */
    @Test
    void shouldPreserveBytesOfUsersAndPasswords() throws IOException {
        Files.writeString(
                directory.resolve("a.conf"),
                "user svc on ~\u00ab* +get\nrequirepass \"\\xab\"\n",
                StandardCharsets.ISO_8859_1);
        read(parser(), "include a.conf\n");
        assertThat(config.users()).containsExactly("svc on ~\u00ab* +get");
        assertThat(config.text(ConfigKey.REQUIREPASS)).isEqualTo("\u00ab");
    }

    @Test
    void shouldRejectReplicaofInClusterMode() {
        ServerConfReader parser = parser();
        read(parser, "cluster-enabled yes\nreplicaof 127.0.0.1 7000\n");
        assertThatExceptionOfType(FatalConfigException.class)
                .isThrownBy(parser::validate)
                .satisfies(error -> assertThat(error.report("7.2.5"))
                        .isEqualTo("\n*** FATAL CONFIG FILE ERROR (Redis 7.2.5) ***\n"
                                + "replicaof directive not allowed in cluster mode\n"));
        read(parser, "replicaof no one\n");
        parser.validate();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "dir nowhere             | Can't chdir to 'nowhere': No such file or directory",
                "include missing.conf    | Can't open config file",
                "dir \"\"                  | No such file or directory",
                "clutser-enabled yes     | did you mean cluster-enabled?",
                "loadmodule /x.so        | modules cannot be loaded",
            })
    void shouldReportMoreDetailThanRedis(String line, String reason) {
        assertThatExceptionOfType(FatalConfigException.class)
                .isThrownBy(() -> read(parser(), "# first\n\n" + line + "\n"))
                .withMessageContaining(reason)
                .satisfies(error -> assertThat(error.report("7.2.5"))
                        .startsWith("\n*** FATAL CONFIG FILE ERROR (Redis 7.2.5) ***\n")
                        .contains("at line 3\n>>> '" + line + "'\n"));
    }

    @Test
    void shouldApplyOptionsAfterTheFile() {
        ServerCommandLine arguments = ServerCommandLine.parse(List.of(
                "a.conf",
                "b.conf",
                "--port",
                "7000",
                "--save",
                "--replicaof",
                "127.0.0.1",
                "7001",
                "--loglevel=debug"));

        assertThat(arguments.files()).containsExactly("a.conf", "b.conf");
        read(parser(), arguments.options());
        assertThat(config.number(ConfigKey.PORT)).isEqualTo(7000);
        assertThat(config.savePoints()).isEmpty();
        assertThat(config.text(ConfigKey.REPLICAOF)).isEqualTo("127.0.0.1 7001");
        assertThat(config.text(ConfigKey.LOGLEVEL)).isEqualTo("debug");
    }

    @Test
    void shouldAcceptOptionAndValueInOneArgument() {
        read(parser(), ServerCommandLine.parse(List.of("--requirepass p=w")).options());
        assertThat(config.text(ConfigKey.REQUIREPASS)).isEqualTo("p=w");
    }

    /** The argument after an option is always its value, except after {@code --save}. */
    @ParameterizedTest
    @CsvSource({
        "--requirepass --secret --port 7001, --secret",
        "--port 7001 --requirepass --secret, --secret",
        "--requirepass=a --port 7001, a",
        "--save --port 7001 --requirepass --save, --save",
        "--sentinel --port 7001 --requirepass -, ''",
        "--port=7001 --requirepass=p=w, p=w",
    })
    void shouldTreatNextArgumentAsOptionValue(String line, String password) {
        ServerCommandLine arguments = ServerCommandLine.parse(List.of(line.split(" ")));
        read(parser(), arguments.options().replace("requirepass\n", ""));
        assertThat(config.number(ConfigKey.PORT)).isEqualTo(7001);
        assertThat(config.text(ConfigKey.REQUIREPASS)).isEqualTo(password);
        assertThat(arguments.readsStdin()).isEqualTo(line.endsWith(" -"));
    }

    @Test
    void shouldSkipTheModulesOfAFileWhenTheCommandLineHasAnEmptyLoadmodule() {
        ConfigSource commandLine = ConfigSource.of(
                "the command line",
                ServerCommandLine.parse(List.of("--loadmodule", "", "--loadmodule", "redisearch.so"))
                        .options());
        List<String> skipped = new ArrayList<>();
        ServerConfReader parser = parser();

        parser.selectModules(commandLine, skipped::add);
        read(parser, """
                loadmodule /opt/custom.so
                loadmodule /opt/redisearch.so
                bf-error-rate 0.1
                search-timeout 9
                user app on nopass +@search +bf.add
                """);
        parser.read(commandLine);

        assertThat(config.modules().ids()).containsExactly("search");
        assertThat(skipped)
                .containsExactly(
                        "redis.conf:1: loadmodule /opt/custom.so",
                        "redis.conf:3: bf-error-rate",
                        "redis.conf:5: +bf.add");
    }

    @Test
    void shouldNameTheRemedyWhenAModuleCannotBeLoaded() {
        assertThatExceptionOfType(FatalConfigException.class)
                .isThrownBy(() -> read(parser(), "loadmodule /opt/custom.so"))
                .withMessageContaining("--loadmodule \"\"");
    }
}
