package io.clusterjar.engine.profile;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.ServerVersion;
import io.clusterjar.testing.BesideRedis;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import io.clusterjar.testing.RespClient;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Compares the identity, metadata, parameters and administrative commands of each profile with its server. */
@BesideRedis(servers = {RealServer.REDIS_7_4, RealServer.REDIS_8_8, RealServer.VALKEY_8_1, RealServer.VALKEY_9_1})
class ProfilesLikeRedisTest {
    private RealRedis redis;
    private EmbeddedRedis embedded;
    private RespClient real;
    private RespClient ours;

    /** Starts a server for each test, because most change its users or parameters. */
    @BeforeEach
    void start(RealRedis shared) throws IOException {
        redis = RealRedis.start(shared.server());
        embedded = EmbeddedRedis.builder()
                .version(ServerVersion.valueOf(shared.server().profileName()))
                .start();
        real = redis.connect();
        ours = new RespClient(new Socket(embedded.initialMaster().host(), embedded.port()));
    }

    @AfterEach
    void stop() {
        ours.close();
        real.close();
        embedded.close();
        redis.close();
    }

    @Test
    void shouldReportTheSameIdentity() {
        for (String mode : List.of("no", "yes")) {
            compare("CONFIG SET extended-redis-compatibility " + mode + " availability-zone zone-" + mode);
            compare(
                    "HELLO",
                    reply -> reply.replaceAll("id :\\d+|^\\*\\d+", "").replaceAll("modules.*?(?=\\$17 avail|$)", ""));
            compare("LOLWUT VERSION 1");
            compare(
                    "INFO server",
                    reply -> fields(reply, "redis_version|server_name|valkey_\\w+|\\w+_mode|availability_zone"));
        }
    }

    @Test
    void shouldDescribeCommandsAlike() {
        List<String> requests = new ArrayList<>();
        for (Object name : (Collection<?>) embedded.node(0).execute("COMMAND", "LIST")) {
            requests.add("COMMAND INFO " + name);
        }
        // Notes are prose, and subcommands are compared on their own.
        compare(
                String.join("\n", requests),
                reply -> reply.replaceAll("\\*8 \\$5 notes .*? \\$5 flags", "*6 \\$5 flags")
                        .replaceAll("(?<=.)\\*\\d+ \\*10 .*", ""));
        compare(
                """
                ACL CAT
                ACL CAT hash
                ACL SETUSER u +@array
                COMMAND GETKEYS MSETEX 2 a 1 b 2 NX
                COMMAND GETKEYS MSETEX 2 a 1
                COMMAND GETKEYSANDFLAGS SET a b IFEQ c
                COMMAND GETKEYSANDFLAGS SET a b IFNE c GET
                COMMAND GETKEYSANDFLAGS DELEX a
                COMMAND GETKEYSANDFLAGS DELEX a IFEQ b
                COMMAND GETKEYSANDFLAGS SINTERSTORE a b""",
                reply -> List.of(reply.split(" ")).stream().sorted().toList().toString());
    }

    @Test
    void shouldHaveTheSameParametersAndDefaults() {
        Map<String, String> expected = parameters(real);
        Map<String, String> actual = parameters(ours);
        assertThat(actual.keySet()).isEqualTo(expected.keySet());
        for (String hosting : List.of(
                "bind",
                "port",
                "dir",
                "save",
                "enable-debug-command",
                "repl-diskless-sync-delay",
                "maxclients",
                "logfile")) {
            expected.remove(hosting);
        }
        assertThat(actual).containsAllEntriesOf(expected);
    }

    @Test
    void shouldValidateParametersAlike() {
        for (String setting : """
                maxmemory-samples 65
                maxmemory-policy allkeys-lrm
                repl-diskless-load swapdb
                shutdown-on-sigterm failover
                io-threads 2
                notify-keyspace-events AocSTIVKEmn
                notify-keyspace-events g$lshzxetdnK
                cluster-slot-stats-enabled cpu
                cluster-announce-client-ipv4 10.0.0.256
                cluster-announce-client-ipv6 ::ffff:10.0.0.1
                cluster-announce-client-ipv6 1::2::3
                slot-migration-max-failover-repl-bytes -1
                commandlog-execution-slower-than x
                primaryuser u
                dynamic-hz no""".lines().toList()) {
            compare("CONFIG SET " + setting + "\nCONFIG GET " + setting.split(" ", 2)[0]);
        }
    }

    @Test
    void shouldFilterClientsAlike() {
        compare("CLIENT SETNAME me\nCLIENT CAPA redirect\nWATCH a b");
        compare(
                "CLIENT INFO",
                reply -> fields(reply.replace('=', ':'), "flags|capa|watch|io-thread|tot-net-in|tot-cmds"));
        compare("INFO clients", reply -> fields(reply, "watching_clients|total_watched_keys|pubsub_clients"));
        for (String filter : """
                MAXAGE x,MAXAGE 0,MAXAGE 1000,ID a,ID 0,ID 999 998,ID 999 SKIPME,TYPE primary,USER x,IDLE 0,IDLE 1000,\
                FLAGS q,FLAGS S,DB 16,DB 3,CAPA x,CAPA r,NOT-CAPA x,NOT-DB x,NOT-IDLE 1,NAME me,NAME me NOT-DB 0,\
                NAME me SKIPME yes,NAME me IP 127.0.0.1,NAME me NOT-TYPE normal,LIB-NAME x""".split(",", -1)) {
            compare(
                    "CLIENT LIST " + filter,
                    reply -> reply.startsWith("-") ? reply : fields(reply.replace('=', ':'), "name"));
            compare("CLIENT KILL " + filter);
        }
    }

    @Test
    void shouldLogLargeCommandsAlike() {
        compare("""
                CONFIG SET commandlog-request-larger-than 30 commandlog-reply-larger-than 10
                COMMANDLOG RESET large-reply
                SET a bbbb
                GET a
                SET a b
                GET a
                COMMANDLOG GET 2 large-request
                COMMANDLOG LEN x
                COMMANDLOG GET -2 slow
                CONFIG SET slowlog-entry-max-argc 2 slowlog-entry-max-string-len 2
                CONFIG SET slowlog-log-slower-than 0
                BGSAVE CANCEL""", reply -> reply.replaceAll(":\\d{10} |\\$\\d+ 127\\S+", ""));
        compare("MSET a 1 b 2\nSLOWLOG GET 1", reply -> reply.replaceAll(":\\d+ |\\$\\d+ 127\\S+", ""));
    }

    @Test
    void shouldRestrictDatabasesAlike() {
        compare("""
                ACL SETUSER u on nopass +@all ~* db=2,1 (+get db=3)
                ACL GETUSER u
                ACL LIST
                ACL SETUSER u db=1,
                ACL SETUSER u db=-1
                ACL DRYRUN u GET a
                AUTH u x
                GET a
                PING
                SELECT 4
                SELECT x
                MULTI
                SELECT 1
                GET a
                EXEC
                MOVE a 0
                COPY a b DB 0
                SWAPDB 1 0
                FLUSHALL
                ACL SETUSER u resetdbs
                ACL LIST
                DBSIZE""");
    }

    @Test
    void shouldKeepExpiredKeysInImportMode() {
        compare("""
                CLIENT IMPORT-SOURCE on
                CONFIG SET import-mode yes
                SET a 1 PXAT 5
                GET a
                CLIENT IMPORT-SOURCE on
                GET a
                PEXPIRETIME a
                CLIENT IMPORT-SOURCE off
                GET a
                DBSIZE
                CONFIG SET import-mode no
                GET a
                DBSIZE""");
    }

    @Test
    void shouldOrderAuthenticationAndArityErrorsAlike() {
        compare("CONFIG SET requirepass p\nRESET\nGET\nAUTH\nCLIENT NOPE\nNOPE x");
    }

    @Test
    void shouldRankHotKeysAlike() {
        compare("""
                HOTKEYS GET
                HOTKEYS STOP
                HOTKEYS START METRICS 2 CPU
                HOTKEYS START METRICS 2 NET NET
                HOTKEYS START METRICS 1 NET COUNT 65
                HOTKEYS START METRICS 1 NET SLOTS 1 1
                HOTKEYS START METRICS 1 NET COUNT 2
                HOTKEYS RESET
                SET a 12345
                MGET a b
                GET c
                GET c
                HOTKEYS STOP
                HOTKEYS GET
                HOTKEYS RESET
                SETRANGE big 5000 a
                RPUSH l a b c
                INFO keysizes""", reply -> reply.replaceAll("-[um]s :\\d+", "").replaceAll("^(-ERR unknown command).*", "$1"));
    }

    private void compare(String requests) {
        compare(requests, UnaryOperator.identity());
    }

    /** Sends one request per line to both servers. Line breaks in the replies become spaces. */
    private void compare(String requests, UnaryOperator<String> normalise) {
        SoftAssertions.assertSoftly(softly -> requests.lines()
                .forEach(request -> softly.assertThat(
                                normalise.apply(ours.call(request.split(" ")).replace("\r\n", " ")))
                        .as(request)
                        .isEqualTo(normalise.apply(real.call(request.split(" ")).replace("\r\n", " ")))));
    }

    private static String fields(String reply, String names) {
        return List.of(reply.split("\\s")).stream()
                .filter(field -> field.matches("(" + names + "):.*"))
                .toList()
                .toString();
    }

    private static Map<String, String> parameters(RespClient client) {
        String[] lines = client.call("CONFIG", "GET", "*").split("\r\n", -1);
        Map<String, String> values = new TreeMap<>();
        for (int i = 2; i + 2 < lines.length; i += 4) {
            values.put(lines[i], lines[i + 2]);
        }
        return values;
    }
}
