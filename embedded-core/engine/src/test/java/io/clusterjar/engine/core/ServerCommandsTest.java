package io.clusterjar.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.admin.EngineCommands;
import io.clusterjar.engine.admin.InfoSections;
import io.clusterjar.engine.admin.ServerHost;
import io.clusterjar.engine.command.generic.GenericCommands;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.util.Bytes;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests connection, Pub/Sub and server commands that cannot be compared with redis-server. */
class ServerCommandsTest {
    private final EngineFixture fixture = new EngineFixture(List.of(), new GenericCommands());
    private final EngineCommands commands = new EngineCommands(fixture.engine());

    /** Passwords must be unpredictable. The fixture's secure source restarts on each use, so they repeat here. */
    @Test
    void shouldGeneratePasswordsFromSecureRandomSource() {
        EngineFixture.Client client = fixture.client();
        String password = client.call("acl genpass");
        client.call("srandmember s");
        assertThat(client.call("acl genpass")).isEqualTo(password);
    }

    @Test
    void shouldServeMonitorWhenClientsArePaused() {
        EngineFixture.Client monitor = fixture.client();
        monitor.call("monitor");
        fixture.client().call("client pause 1000 all");
        monitor.replies();
        assertThat(monitor.call("ping")).startsWith("+PONG\\r\\n");
    }

    @Test
    void shouldCountItsMasterAmongItsClients() {
        EngineFixture.Client client = fixture.client();
        fixture.engine().clients().openMaster(fixture.client());
        assertThat(client.call("info clients")).contains("\\r\\nconnected_clients:3\\r\\n");
    }

    @Test
    void shouldPushAnInvalidationAfterTheReplyWhenTheReaderItselfWrites() {
        EngineFixture.Client client = resp3();
        client.call("client tracking on");
        client.call("get k");
        assertThat(client.call("set k 1"))
                .isEqualTo("+OK\\r\\n>2\\r\\n$10\\r\\ninvalidate\\r\\n*1\\r\\n$1\\r\\nk\\r\\n");
    }

    @Test
    void shouldBatchBroadcastsPerIteration() {
        EngineFixture.Client client = resp3();
        client.call("client tracking on bcast prefix a prefix b");
        fixture.client().call("mset b1 1 a2 2 a1 1 c 3");
        assertThat(client.replies())
                .isEqualTo(">2\\r\\n$10\\r\\ninvalidate\\r\\n*2\\r\\n$2\\r\\na1\\r\\n$2\\r\\na2\\r\\n"
                        + ">2\\r\\n$10\\r\\ninvalidate\\r\\n*1\\r\\n$2\\r\\nb1\\r\\n");
    }

    @Test
    void shouldInvalidateWhenAKeyExpires() {
        EngineFixture.Client client = resp3();
        EngineFixture.Client other = fixture.client();
        other.call("set k 1 px 50");
        client.call("client tracking on");
        client.call("get k");
        fixture.advance(60);
        other.call("get k");
        assertThat(client.replies()).isEqualTo(">2\\r\\n$10\\r\\ninvalidate\\r\\n*1\\r\\n$1\\r\\nk\\r\\n");
    }

    @Test
    void shouldInvalidateDespiteNoloopWhenLookupExpiresKey() {
        EngineFixture.Client client = resp3();
        client.call("client tracking on bcast noloop");
        assertThat(client.call("set k 1 px 50")).isEqualTo("+OK\\r\\n");
        fixture.advance(60);
        assertThat(client.call("get k")).isEqualTo("_\\r\\n>2\\r\\n$10\\r\\ninvalidate\\r\\n*1\\r\\n$1\\r\\nk\\r\\n");
    }

    @Test
    void shouldEvictOldestKeyWhenTrackingTableIsFull() {
        fixture.config().set("tracking-table-max-keys", "2");
        EngineFixture.Client client = resp3();
        client.call("client tracking on");
        client.call("get a");
        client.call("get b");
        assertThat(client.call("get c")).endsWith(">2\\r\\n$10\\r\\ninvalidate\\r\\n*1\\r\\n$1\\r\\na\\r\\n");
        assertThat(commands.tracking().keyCount()).isEqualTo(2);
    }

    @Test
    void shouldCountOnlyTouchWhenNoTouchIsOn() {
        fixture.config().set("maxmemory-policy", "allkeys-lfu");
        fixture.config().set("lfu-log-factor", "0");
        EngineFixture.Client client = fixture.client();
        client.call("set k v");
        client.call("client no-touch on");
        client.call("get k");
        client.call("set k w");
        assertThat(client.call("object freq k")).isEqualTo(":5\\r\\n");
        client.call("touch k");
        assertThat(client.call("object freq k")).isEqualTo(":6\\r\\n");
    }

    @Test
    void shouldDecayLfuCounterOverTime() {
        fixture.config().set("maxmemory-policy", "allkeys-lfu");
        EngineFixture.Client client = fixture.client();
        client.call("set k v");
        fixture.advance(180_000);
        assertThat(client.call("object freq k")).isEqualTo(":2\\r\\n");
    }

    @Test
    void shouldReportBrokenRedirectWhenTargetDisconnects() {
        EngineFixture.Client target = fixture.client();
        EngineFixture.Client client = resp3();
        client.call("client tracking on redirect " + target.connection().id());
        client.call("get k");
        target.disconnect();
        fixture.client().call("set k 1");
        assertThat(client.replies())
                .isEqualTo(">2\\r\\n$21\\r\\ntracking-redir-broken\\r\\n:"
                        + target.connection().id() + "\\r\\n");
    }

    @Test
    void shouldRemoveSubscribersWhenTheyDisconnect() {
        EngineFixture.Client client = fixture.client();
        client.call("subscribe x");
        client.call("psubscribe y*");
        client.disconnect();
        assertThat(commands.pubSub().channelCount()).isZero();
        assertThat(commands.pubSub().patternCount()).isZero();
        assertThat(fixture.client().call("publish x 1")).isEqualTo(":0\\r\\n");
    }

    @Test
    void shouldDropShardChannelsWhenTheirSlotIsLost() {
        EngineFixture.Client client = fixture.client();
        client.call("ssubscribe foo bar");
        commands.pubSub().dropShardChannels(12182);
        fixture.engine().endIteration();
        assertThat(client.replies()).isEqualTo("*3\\r\\n$12\\r\\nsunsubscribe\\r\\n$3\\r\\nfoo\\r\\n:1\\r\\n");
        assertThat(commands.pubSub().shardChannels()).containsExactly("bar");
    }

    @Test
    void shouldAllowDebugOnlyLocallyByDefault() {
        fixture.config().set("protected-mode", "no");
        assertThat(fixture.client().call("debug set-active-expire 1")).isEqualTo("+OK\\r\\n");
        assertThat(fixture.client("203.0.113.7").call("debug set-active-expire 1"))
                .startsWith("-ERR DEBUG command not allowed.");
    }

    @Test
    void shouldRequireAuthenticationWhenPasswordIsSet() {
        EngineFixture secured = new EngineFixture(List.of("requirepass=secret"));
        new EngineCommands(secured.engine());
        EngineFixture.Client client = secured.client();
        assertThat(client.call("get k")).isEqualTo("-NOAUTH Authentication required.\\r\\n");
        assertThat(client.call("hello 3"))
                .startsWith("-NOAUTH HELLO must be called with the client already authenticated");
        assertThat(client.call("auth wrong"))
                .isEqualTo("-WRONGPASS invalid username-password pair or user is disabled.\\r\\n");
        assertThat(client.call("auth secret")).isEqualTo("+OK\\r\\n");
        assertThat(client.call("get k")).isEqualTo("$-1\\r\\n");
        assertThat(client.call("reset")).isEqualTo("+RESET\\r\\n");
        assertThat(client.call("get k")).isEqualTo("-NOAUTH Authentication required.\\r\\n");
        assertThat(client.call("hello 3 auth default secret")).startsWith("%7\\r\\n");
        assertThat(client.call("get k")).isEqualTo("_\\r\\n");
    }

    @Test
    void shouldHoldAllCommandsWhenClientsArePaused() {
        EngineFixture.Client client = fixture.client();
        client.call("client pause 1000");
        EngineFixture.Client other = fixture.client();
        assertThat(other.call("ping")).isEmpty();
        fixture.advance(1001);
        assertThat(other.replies()).isEqualTo("+PONG\\r\\n");
    }

    @Test
    void shouldDescribeAClientInOneLine() {
        EngineFixture.Client client = fixture.client();
        client.call("client setname me");
        client.call("client setinfo lib-name jedis");
        client.call("client setinfo lib-ver 5.1");
        client.call("select 3");
        assertThat(client.call("client info"))
                .contains(" name=me age=0 idle=0 flags=N db=3 sub=0 psub=0 ssub=0 multi=-1 ")
                .contains(" events=r cmd=client|info user=default redir=-1 resp=2 lib-name=jedis lib-ver=5.1\\n");
        assertThat(client.call("client setinfo lib-name 'a b'"))
                .isEqualTo("-ERR lib-name cannot contain spaces, newlines or special characters.\\r\\n");
        assertThat(client.call("client setinfo foo x")).isEqualTo("-ERR Unrecognized option 'foo'\\r\\n");
    }

    @Test
    void shouldShowUserNamesByteByByte() {
        EngineFixture.Client client = fixture.client();
        client.call("acl setuser \"j\\xc3\\xbcrgen\" on nopass +@all");
        client.call("auth \"j\\xc3\\xbcrgen\" x");
        assertThat(client.call("client info")).contains(" user=j\\xc3\\xbcrgen ");
        assertThat(client.call("client list")).contains(" user=j\\xc3\\xbcrgen ");
    }

    @Test
    void shouldClearBlockedFlagWhenClientIsUnblocked() {
        EngineFixture.Client waiting = fixture.client();
        EngineFixture.Client client = fixture.client();
        long id = waiting.connection().id();
        for (String reason : new String[] {"timeout", "error"}) {
            waiting.send("t.park 0");
            assertThat(client.call("client list id " + id)).contains(" flags=b ");
            assertThat(client.call("client unblock " + id + " " + reason)).isEqualTo(":1\\r\\n");
            assertThat(client.call("client list id " + id)).contains(" flags=N ");
        }
    }

    @Test
    void shouldCloseIdleClientsUnlessMonitoringOrReceivingPushes() {
        fixture.config().set("timeout", "2");
        EngineFixture.Client monitor = fixture.client();
        monitor.call("monitor");
        EngineFixture.Client tracking = resp3();
        tracking.call("client tracking on bcast");
        EngineFixture.Client idle = fixture.client();
        EngineFixture.Client writer = fixture.client();
        for (int i = 0; i < 5; i++) {
            writer.call("set k " + i);
            fixture.advance(1_000);
        }
        assertThat(idle.isOpen()).isFalse();
        assertThat(tracking.isOpen()).isTrue();
        fixture.advance(5_000);
        assertThat(tracking.isOpen()).isFalse();
        assertThat(monitor.isOpen()).isTrue();
    }

    @Test
    void shouldIncludeRegisteredInfoSections() {
        commands.info().set(InfoSections.Name.REPLICATION, out -> out.add("role", "slave"));
        commands.info().add(InfoSections.Name.CLUSTER, out -> out.add("cluster_mine", 1));
        Connection connection = fixture.client().connection();
        assertThat(commands.info().render(List.of("cluster", "REPLICATION", "nonsense"), connection))
                .isEqualTo("# Replication\r\nrole:slave\r\n\r\n# Cluster\r\ncluster_enabled:0\r\ncluster_mine:1\r\n");
        assertThat(commands.info().render(List.of(), connection))
                .contains("# Keyspace")
                .doesNotContain("# Commandstats");
        assertThat(commands.info().render(List.of("all"), connection)).contains("# Commandstats");
    }

    @Test
    void shouldKeepSlowCommandsWhenTheThresholdIsZero() {
        EngineFixture.Client client = fixture.client();
        client.call("config set slowlog-log-slower-than 0 slowlog-max-len 2");
        client.call("set k 1");
        client.call("get k");
        assertThat(client.call("slowlog len")).isEqualTo(":2\\r\\n");
        assertThat(client.call("slowlog get 1")).contains("slowlog\\r\\n$3\\r\\nlen");
        client.call("config set slowlog-log-slower-than -1");
        client.call("slowlog reset");
        assertThat(client.call("slowlog get")).isEqualTo("*0\\r\\n");
    }

    @Test
    void shouldDelegateProcessOperationsToHost() {
        List<String> events = new ArrayList<>();
        commands.setHost(new ServerHost() {
            @Override
            public void crash() {
                events.add("crash");
            }

            @Override
            public void sleep(long durationMs) {
                events.add("sleep " + durationMs);
            }

            @Override
            public byte[] readFile(String path) {
                String replicaOf = "replicaof 127.0.0.1 1\n"; // stale: the node is now a master
                return Bytes.latin1("# f\u00fcr mich\nuser old +get\n" + replicaOf + "maxmemory 1\n");
            }

            @Override
            public void writeFile(String path, byte[] content) {
                events.add(path + ": " + Bytes.text(content));
            }
        });
        EngineFixture.Client client = fixture.client();
        client.call("debug sleep 0.5");
        client.call("config resetstat");
        fixture.config().filePath("redis.conf");
        client.call("config set maxmemory 2mb masterauth \"\\xab\"");
        client.call("acl setuser svc \"~\\xab*\"");
        assertThat(client.call("config rewrite")).isEqualTo("+OK\\r\\n");
        client.call("debug segfault");
        assertThat(events).hasSize(3).startsWith("sleep 500").endsWith("crash");
        assertThat(events.get(1))
                .startsWith("redis.conf: # f\u00fcr mich\nmaxmemory 2097152\n")
                .contains("\nsave \"\"\n", "\nmasterauth \"\\xab\"\n")
                .contains("\nuser default on nopass sanitize-payload ~* &* +@all\n")
                .endsWith("\nuser svc off sanitize-payload ~\u00ab* resetchannels -@all\n");
    }

    @Test
    void shouldReportCauseWhenFileIsUnreadable() {
        commands.setHost(new ServerHost() {
            @Override
            public byte[] readFile(String name) {
                throw Disk.failure("reading " + name + ": Permission denied");
            }
        });
        fixture.config().filePath("redis.conf");
        fixture.config().set("aclfile", "users.acl");
        EngineFixture.Client client = fixture.client();
        assertThat(client.call("config rewrite")).isEqualTo("-ERR Rewriting config file: Permission denied\\r\\n");
        assertThat(client.call("acl load"))
                .isEqualTo("-ERR Error loading ACLs, opening file 'users.acl': Permission denied\\r\\n");
    }

    @Test
    void shouldMonitorOtherClients() {
        EngineFixture.Client monitor = fixture.client();
        assertThat(monitor.call("monitor")).isEqualTo("+OK\\r\\n");
        EngineFixture.Client client = fixture.client();
        client.call("set k 'a b'");
        assertThat(monitor.replies()).endsWith("\"set\" \"k\" \"a b\"\\r\\n");
    }

    /** Redis replies with a set only if there are no subcommands. */
    @Test
    void shouldListSubcommandsAsArrayInResp3() {
        EngineFixture.Client client = resp3();
        assertThat(client.call("command info config")).contains("+@slow\\r\\n~0\\r\\n~0\\r\\n*5\\r\\n*10\\r\\n");
        assertThat(client.call("command info config|get")).endsWith("~0\\r\\n~0\\r\\n~0\\r\\n");
    }

    private EngineFixture.Client resp3() {
        EngineFixture.Client client = fixture.client();
        client.call("hello 3");
        return client;
    }
}
