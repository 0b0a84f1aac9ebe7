package io.clusterjar.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.base.Bytes;
import io.clusterjar.command.generic.GenericCommands;
import io.clusterjar.engine.server.EngineCommands;
import io.clusterjar.engine.server.InfoSections;
import io.clusterjar.engine.server.ServerHost;
import io.clusterjar.persistence.Disk;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests connection, Pub/Sub and server commands that cannot be compared with redis-server. */
class OwnCommandsTest {
    private final EngineFixture world = new EngineFixture(List.of(), new GenericCommands());
    private final EngineCommands commands = new EngineCommands(world.engine());

    /** Passwords must be unpredictable. The fixture's secure source restarts on each use, so they repeat here. */
    @Test
    void shouldMakePasswordsOfSecretChance() {
        EngineFixture.Client client = world.client();
        String password = client.call("acl genpass");
        client.call("srandmember s");
        assertThat(client.call("acl genpass")).isEqualTo(password);
    }

    @Test
    void shouldAnswerWhoMonitorsWhileAllArePaused() {
        EngineFixture.Client monitor = world.client();
        monitor.call("monitor");
        world.client().call("client pause 1000 all");
        monitor.replies();
        assertThat(monitor.call("ping")).startsWith("+PONG\\r\\n");
    }

    @Test
    void shouldCountItsMasterAmongItsClients() {
        EngineFixture.Client client = world.client();
        world.engine().openMaster(world.client());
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
    void shouldBatchBroadcastsOfATurnWhenManyKeysChange() {
        EngineFixture.Client client = resp3();
        client.call("client tracking on bcast prefix a prefix b");
        world.client().call("mset b1 1 a2 2 a1 1 c 3");
        assertThat(client.replies())
                .isEqualTo(">2\\r\\n$10\\r\\ninvalidate\\r\\n*2\\r\\n$2\\r\\na1\\r\\n$2\\r\\na2\\r\\n"
                        + ">2\\r\\n$10\\r\\ninvalidate\\r\\n*1\\r\\n$2\\r\\nb1\\r\\n");
    }

    @Test
    void shouldInvalidateWhenAKeyExpires() {
        EngineFixture.Client client = resp3();
        EngineFixture.Client other = world.client();
        other.call("set k 1 px 50");
        client.call("client tracking on");
        client.call("get k");
        world.advance(60);
        other.call("get k");
        assertThat(client.replies()).isEqualTo(">2\\r\\n$10\\r\\ninvalidate\\r\\n*1\\r\\n$1\\r\\nk\\r\\n");
    }

    @Test
    void shouldTellABroadcastingClientWhatItsOwnLookUpHasRemoved() {
        EngineFixture.Client client = resp3();
        client.call("client tracking on bcast noloop");
        assertThat(client.call("set k 1 px 50")).isEqualTo("+OK\\r\\n");
        world.advance(60);
        assertThat(client.call("get k")).isEqualTo("_\\r\\n>2\\r\\n$10\\r\\ninvalidate\\r\\n*1\\r\\n$1\\r\\nk\\r\\n");
    }

    @Test
    void shouldForgetTheKeyReadLongestAgoWhenTheTableIsFull() {
        world.config().set("tracking-table-max-keys", "2");
        EngineFixture.Client client = resp3();
        client.call("client tracking on");
        client.call("get a");
        client.call("get b");
        assertThat(client.call("get c")).endsWith(">2\\r\\n$10\\r\\ninvalidate\\r\\n*1\\r\\n$1\\r\\na\\r\\n");
        assertThat(commands.tracking().keyCount()).isEqualTo(2);
    }

    @Test
    void shouldCountNoUseButTouchWhenAClientDoesNotTouch() {
        world.config().set("maxmemory-policy", "allkeys-lfu");
        world.config().set("lfu-log-factor", "0");
        EngineFixture.Client client = world.client();
        client.call("set k v");
        client.call("client no-touch on");
        client.call("get k");
        client.call("set k w");
        assertThat(client.call("object freq k")).isEqualTo(":5\\r\\n");
        client.call("touch k");
        assertThat(client.call("object freq k")).isEqualTo(":6\\r\\n");
    }

    @Test
    void shouldCountLessUsesWhenMinutesPass() {
        world.config().set("maxmemory-policy", "allkeys-lfu");
        EngineFixture.Client client = world.client();
        client.call("set k v");
        world.advance(180_000);
        assertThat(client.call("object freq k")).isEqualTo(":2\\r\\n");
    }

    @Test
    void shouldTellThatARedirectIsBrokenWhenItsTargetIsGone() {
        EngineFixture.Client target = world.client();
        EngineFixture.Client client = resp3();
        client.call("client tracking on redirect " + target.connection().id());
        client.call("get k");
        target.hangUp();
        world.client().call("set k 1");
        assertThat(client.replies())
                .isEqualTo(">2\\r\\n$21\\r\\ntracking-redir-broken\\r\\n:"
                        + target.connection().id() + "\\r\\n");
    }

    @Test
    void shouldForgetSubscribersWhenTheyAreGone() {
        EngineFixture.Client client = world.client();
        client.call("subscribe x");
        client.call("psubscribe y*");
        client.hangUp();
        assertThat(commands.pubSub().channelCount()).isZero();
        assertThat(commands.pubSub().patternCount()).isZero();
        assertThat(world.client().call("publish x 1")).isEqualTo(":0\\r\\n");
    }

    @Test
    void shouldDropShardChannelsWhenTheirSlotIsLost() {
        EngineFixture.Client client = world.client();
        client.call("ssubscribe foo bar");
        commands.pubSub().dropShardChannels(12182);
        world.engine().endTurn();
        assertThat(client.replies()).isEqualTo("*3\\r\\n$12\\r\\nsunsubscribe\\r\\n$3\\r\\nfoo\\r\\n:1\\r\\n");
        assertThat(commands.pubSub().shardChannels()).containsExactly("bar");
    }

    @Test
    void shouldDebugForClientsOfThisMachineOnlyWhenNothingElseIsSaid() {
        world.config().set("protected-mode", "no");
        assertThat(world.client().call("debug set-active-expire 1")).isEqualTo("+OK\\r\\n");
        assertThat(world.client("203.0.113.7").call("debug set-active-expire 1"))
                .startsWith("-ERR DEBUG command not allowed.");
    }

    @Test
    void shouldAskForAPasswordWhenOneIsSet() {
        EngineFixture guarded = new EngineFixture(List.of("requirepass=secret"));
        new EngineCommands(guarded.engine());
        EngineFixture.Client client = guarded.client();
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
        EngineFixture.Client client = world.client();
        client.call("client pause 1000");
        EngineFixture.Client other = world.client();
        assertThat(other.call("ping")).isEmpty();
        world.advance(1001);
        assertThat(other.replies()).isEqualTo("+PONG\\r\\n");
    }

    @Test
    void shouldDescribeAClientInOneLine() {
        EngineFixture.Client client = world.client();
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
        EngineFixture.Client client = world.client();
        client.call("acl setuser \"j\\xc3\\xbcrgen\" on nopass +@all");
        client.call("auth \"j\\xc3\\xbcrgen\" x");
        assertThat(client.call("client info")).contains(" user=j\\xc3\\xbcrgen ");
        assertThat(client.call("client list")).contains(" user=j\\xc3\\xbcrgen ");
    }

    @Test
    void shouldForgetThatAClientWasUnblockedWhenItGoesOn() {
        EngineFixture.Client waiting = world.client();
        EngineFixture.Client client = world.client();
        long id = waiting.connection().id();
        for (String reason : new String[] {"timeout", "error"}) {
            waiting.send("t.park 0");
            assertThat(client.call("client list id " + id)).contains(" flags=b ");
            assertThat(client.call("client unblock " + id + " " + reason)).isEqualTo(":1\\r\\n");
            assertThat(client.call("client list id " + id)).contains(" flags=N ");
        }
    }

    @Test
    void shouldCloseIdleClientsButNotThoseThatAreToldOfOthers() {
        world.config().set("timeout", "2");
        EngineFixture.Client monitor = world.client();
        monitor.call("monitor");
        EngineFixture.Client tracking = resp3();
        tracking.call("client tracking on bcast");
        EngineFixture.Client idle = world.client();
        EngineFixture.Client writer = world.client();
        for (int i = 0; i < 5; i++) {
            writer.call("set k " + i);
            world.advance(1_000);
        }
        assertThat(idle.isOpen()).isFalse();
        assertThat(tracking.isOpen()).isTrue();
        world.advance(5_000);
        assertThat(tracking.isOpen()).isFalse();
        assertThat(monitor.isOpen()).isTrue();
    }

    @Test
    void shouldShowSectionsOfRoomsAboveWhenTheyAdd() {
        commands.info().set(InfoSections.Name.REPLICATION, out -> out.add("role", "slave"));
        commands.info().add(InfoSections.Name.CLUSTER, out -> out.add("cluster_mine", 1));
        Connection asker = world.client().connection();
        assertThat(commands.info().text(List.of("cluster", "REPLICATION", "nonsense"), asker))
                .isEqualTo("# Replication\r\nrole:slave\r\n\r\n# Cluster\r\ncluster_enabled:0\r\ncluster_mine:1\r\n");
        assertThat(commands.info().text(List.of(), asker))
                .contains("# Keyspace")
                .doesNotContain("# Commandstats");
        assertThat(commands.info().text(List.of("all"), asker)).contains("# Commandstats");
    }

    @Test
    void shouldKeepSlowCommandsWhenTheThresholdIsZero() {
        EngineFixture.Client client = world.client();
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
    void shouldAskTheHostWhenTheNodeItselfIsMeant() {
        List<String> heard = new ArrayList<>();
        commands.host(new ServerHost() {
            @Override
            public void crash() {
                heard.add("crash");
            }

            @Override
            public void sleep(long durationMs) {
                heard.add("sleep " + durationMs);
            }

            @Override
            public byte[] readFile(String path) {
                String follows = "replicaof 127.0.0.1 1\n"; // stale: the node is now a master
                return Bytes.latin1("# f\u00fcr mich\nuser old +get\n" + follows + "maxmemory 1\n");
            }

            @Override
            public void writeFile(String path, byte[] content) {
                heard.add(path + ": " + Bytes.text(content));
            }
        });
        EngineFixture.Client client = world.client();
        client.call("debug sleep 0.5");
        client.call("config resetstat");
        world.config().filePath("redis.conf");
        client.call("config set maxmemory 2mb masterauth \"\\xab\"");
        client.call("acl setuser svc \"~\\xab*\"");
        assertThat(client.call("config rewrite")).isEqualTo("+OK\\r\\n");
        client.call("debug segfault");
        assertThat(heard).hasSize(3).startsWith("sleep 500").endsWith("crash");
        assertThat(heard.get(1))
                .startsWith("redis.conf: # f\u00fcr mich\nmaxmemory 2097152\n")
                .contains("\nsave \"\"\n", "\nmasterauth \"\\xab\"\n")
                .contains("\nuser default on nopass sanitize-payload ~* &* +@all\n")
                .endsWith("\nuser svc off sanitize-payload ~\u00ab* resetchannels -@all\n");
    }

    @Test
    void shouldSayWhyAFileCannotBeRead() {
        commands.host(new ServerHost() {
            @Override
            public byte[] readFile(String name) {
                throw Disk.failure("reading " + name + ": Permission denied");
            }
        });
        world.config().filePath("redis.conf");
        world.config().set("aclfile", "users.acl");
        EngineFixture.Client client = world.client();
        assertThat(client.call("config rewrite")).isEqualTo("-ERR Rewriting config file: Permission denied\\r\\n");
        assertThat(client.call("acl load"))
                .isEqualTo("-ERR Error loading ACLs, opening file 'users.acl': Permission denied\\r\\n");
    }

    @Test
    void shouldMonitorWhatOthersDo() {
        EngineFixture.Client monitor = world.client();
        assertThat(monitor.call("monitor")).isEqualTo("+OK\\r\\n");
        EngineFixture.Client client = world.client();
        client.call("set k 'a b'");
        assertThat(monitor.replies()).endsWith("\"set\" \"k\" \"a b\"\\r\\n");
    }

    /** Redis replies with a set only if there are no subcommands. */
    @Test
    void shouldDescribeSubcommandsAsAnArrayWhenTheClientKnowsSets() {
        EngineFixture.Client client = resp3();
        assertThat(client.call("command info config")).contains("+@slow\\r\\n~0\\r\\n~0\\r\\n*5\\r\\n*10\\r\\n");
        assertThat(client.call("command info config|get")).endsWith("~0\\r\\n~0\\r\\n~0\\r\\n");
    }

    private EngineFixture.Client resp3() {
        EngineFixture.Client client = world.client();
        client.call("hello 3");
        return client;
    }
}
