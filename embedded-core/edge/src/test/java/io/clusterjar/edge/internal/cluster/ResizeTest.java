package io.clusterjar.edge.internal.cluster;

import static io.clusterjar.edge.internal.cluster.ResizedSite.growing;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.RedisModule;
import io.clusterjar.ServerVersion;
import io.clusterjar.access.Handles;
import io.clusterjar.engine.site.slots.SlotRecord;
import io.clusterjar.engine.site.slots.SlotRequest;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.launch.InProcessConnections;
import io.clusterjar.internal.launch.InProcessConnections.Login;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a resize carries, and what clients see of it. Runs in virtual time. */
class ResizeTest {
    private static final String LIBRARY = "#!lua name=shop\nredis.register_function('one', function() return 1 end)";

    @Test
    void shouldReadTheFirstFormatOfTheRecord() {
        String line = "1;1.aa.1;19;21;0-2559,5461;FROZEN/21/10.bb.3/3.cc.1/false/2560-2730;4;"
                + "REMOVE/::1/7000/2/1.aa.1/aa,dd/bb,cc";

        SlotRecord record = SlotRecord.parse(line);
        ResizeGoal goal = ResizeGoal.parse(record.goalNumber(), record.goal());

        assertThat(record).hasToString(line);
        assertThat(record.owned()).hasToString("0-2559 5461");
        assertThat(record.held()).hasToString("0-2730 5461");
        assertThat(goal.describe()).isEqualTo("the machine [::1]:7000 is being removed");
        assertThat(goal.nodes()).containsExactly("aa", "dd");
        assertThat(goal.text()).isEqualTo(record.goal());
    }

    @Test
    @Tag("slow")
    void shouldGiveANewMachineTheFunctionsScriptsUsersAndIndexes() {
        try (ResizedSite run = new ResizedSite(1, 3, 2, 1, builder -> builder.modules(RedisModule.SEARCH))) {
            ClusterNode first = run.owners().get(0);
            run.owners().forEach(owner -> run.call(owner, "FUNCTION", "LOAD", LIBRARY));
            String sha = run.call(first, "SCRIPT", "LOAD", "return 'é'").text();
            run.call(first, "ACL", "SETUSER", "till", "on", ">secret", "~p:*", "+get", "(~q:* +set)");
            run.call(first, "FT.CREATE", "products", "PREFIX", "1", "p:", "SCHEMA", "name", "TEXT");
            run.call(first, "FT.ALIASADD", "goods", "products");
            for (int i = 0; i < 40; i++) {
                run.call(run.site.cluster.masterOf("p:" + i), "HSET", "p:" + i, "name", "tea");
            }

            run.addLastMachine();
            run.runTo(SlotRequest.RELEASE, 2);
            assertThat(countTea(run, first))
                    .as("while two shards have the keys")
                    .isEqualTo("40");
            run.finish(3, -1);

            for (ClusterNode node : run.site.nodes(2)) {
                assertThat(run.call(node, "EVALSHA", sha, "0").readableText()).isEqualTo("é");
                assertThat(node.execute("ACL", "LIST")).isEqualTo(first.execute("ACL", "LIST"));
                assertThat(run.call(node, "FUNCTION", "LIST").elements()).hasSize(1);
                assertThat(countTea(run, node)).isEqualTo("40");
            }
        }
    }

    private static String countTea(ResizedSite run, ClusterNode node) {
        return run.call(node, "FT.SEARCH", "goods", "tea", "LIMIT", "0", "0")
                .at(0)
                .text();
    }

    @Tag("slow")
    @Test
    void shouldMoveLargeValuesTtlsAndEveryDatabase() {
        try (ResizedSite run = new ResizedSite(
                1, 2, 1, 0, builder -> builder.version(ServerVersion.VALKEY_9_1).config("cluster-databases", "2"))) {
            ClusterNode source = run.owners().get(0);
            String large =
                    new Random(1).ints(200_000).mapToObj(Integer::toHexString).collect(Collectors.joining());
            run.call(source, "SET", "", large, "EX", "1000");
            run.call(source, "EVAL", "redis.call('select', 1) return redis.call('set', KEYS[1], 'v')", "1", "b");

            run.addLastMachine();
            run.finish(2, -1);

            ClusterNode target = run.site.nodes(1).get(0);
            assertThat(run.call(target, "GET", "").text()).isEqualTo(large);
            assertThat(Long.parseLong(run.call(target, "TTL", "").text())).isBetween(900L, 1000L);
            assertThat(run.call(target, "INFO", "keyspace").text()).contains("db1:keys=1");
            assertThat(run.call(source, "INFO", "keyspace").text()).doesNotContain("db1");
        }
    }

    @Test
    void shouldEndABatchAtItsLimitOfSlotsKeysOrBytes() {
        try (ResizedSite run = growing(1, 0)) {
            ClusterNode master = run.owners().get(0);
            String fill = "for i = 1, ARGV[1] do redis.call('setrange', '{b}' .. i, ARGV[2], 'v') end";
            assertThat(measure(run, master, "3000-4000")).isEqualTo("3000-3511");

            run.call(master, "EVAL", fill, "1", "b", "2001", "0");
            assertThat(measure(run, master, "3000-4000")).isEqualTo("3000-3299");
            assertThat(measure(run, master, "3300-4000")).isEqualTo("3300");

            run.call(master, "FLUSHALL");
            run.call(master, "EVAL", fill, "1", "b", "5", "1000000");
            assertThat(measure(run, master, "3000-4000")).isEqualTo("3000-3299");
        }
    }

    private static String measure(ResizedSite run, ClusterNode master, String slots) {
        return run.call(master, SlotRequest.MEASURE.command(slots).toArray(String[]::new))
                .text();
    }

    @Test
    @Tag("slow")
    void shouldDelayACommandForAMovingSlotAndRejectItOnlyAfterALongFreeze() {
        try (ResizedSite run = growing(1, 0)) {
            run.addLastMachine();
            run.runTo(SlotRequest.ACCEPT, 1);
            run.site.startThread("resume", () -> {
                run.site.run(300);
                run.proceed();
            });
            assertThat(run.call(run.source, "SCARD", run.movingKey(run.source)).text())
                    .startsWith("MOVED");

            run.runTo(SlotRequest.ACCEPT, 0);
            assertThat(run.call(run.source, "SCARD", run.movingKey(run.source)).text())
                    .isEqualTo("TRYAGAIN The slot is being moved to another master");
        }
    }

    @Test
    @Tag("slow")
    void shouldServeTheSlotsAtTheSourceWhileTheTargetHasNoMemory() {
        try (ResizedSite run = growing(1, 0)) {
            run.addLastMachine();
            run.runTo(SlotRequest.FREEZE, 2);
            String key = run.movingKey(run.target);
            run.call(run.target, "CONFIG", "SET", "maxmemory", "1");
            run.runTo(SlotRequest.THAW, 0);
            run.proceed();
            run.site.run(3000);

            assertThat(run.writeAt(run.source, key)).isTrue();
            assertThat(run.site.log).anyMatch(line -> line.contains("is being added") && line.contains("OOM"));

            run.call(run.target, "CONFIG", "SET", "maxmemory", "0");
            run.finish(2, -1);
        }
    }

    @Test
    @Tag("slow")
    void shouldCopyAgainWhenTheTargetIsFlushedOrRestartedDuringACopy() {
        try (ResizedSite run = growing(1, 0)) {
            run.addLastMachine();
            run.runTo(SlotRequest.IMPORT, 1); // the keys of the first slot, after the definitions
            run.runTo(SlotRequest.WRITE, 1);
            run.call(run.target, "FLUSHALL");
            run.runTo(SlotRequest.WRITE, 1);
            run.crash(1, CrashMode.POWER_LOSS);
            run.start(1);
            run.site.run(10_000);

            run.finish(2, -1);
        }
    }

    @Tag("slow")
    @Test
    void shouldHideTheRecordFromClientsAndKeepItWhateverTheyFlush() {
        try (ResizedSite run = new ResizedSite(1, 2, 1, 0, builder -> {})) {
            run.addLastMachine();
            run.finish(2, -1);
            ClusterNode master = run.owners().get(0);
            Object record = run.recordOf(master);
            String forged = "#!lua name=clusterjar_site\n"
                    + "redis.register_function('clusterjar_site', function() return 0 end)\n-- 1";

            assertThat(run.call(master, "FUNCTION", "LIST").elements()).isEmpty();
            assertThat(run.call(master, "FUNCTION", "LOAD", "REPLACE", forged).text())
                    .isEqualTo("ERR Library 'clusterjar_site' is reserved");
            for (String preamble : List.of("yes", "no")) {
                run.call(master, "CONFIG", "SET", "aof-use-rdb-preamble", preamble);
                run.call(master, "BGREWRITEAOF");
                run.call(master, "FLUSHALL");
                run.call(master, "FUNCTION", "FLUSH");
                run.site.run(3000);
                run.cutPower();
                run.machines().forEach(run::start);
                run.await(() -> run.findRejection(true));
                assertThat(run.recordOf(master)).isEqualTo(record);
            }
        }
    }

    @Tag("long")
    @Test
    void shouldReplicateTheRecordWhenItsCommandsAreDisabled() {
        try (ResizedSite run = new ResizedSite(
                1,
                3,
                2,
                1,
                builder ->
                        builder.config("rename-command", "FUNCTION \"\"").config("rename-command", "FLUSHALL \"\""))) {
            run.addLastMachine();
            run.finish(3, -1);
            run.site.run(2000);
            run.cutPower();
            run.finish(3, -1);

            for (ClusterNode master : run.owners()) {
                assertThat(run.recordOf(run.site.cluster.replicasOf(master).get(0)))
                        .isEqualTo(run.recordOf(master));
            }
        }
    }

    @Tag("slow")
    @Test
    void shouldSplitALargeValue() {
        try (ResizedSite run = growing(1, 0)) {
            List<String> keys = List.of("{" + run.keys.get(0) + "}", "{" + run.keys.get(16_383) + "}");
            for (int i = 0; i < 40; i++) {
                run.call(run.owners().get(0), "RPUSH", keys.get(i % 2), "x".repeat(100_000));
            }
            StringBuilder sent = new StringBuilder();
            var resize = run.site.beforeCall;
            run.site.beforeCall = (address, command) -> {
                resize.accept(address, command);
                sent.append(new String(command[command.length - 1], ISO_8859_1));
            };

            run.addLastMachine();
            run.finish(2, -1);

            assertThat(sent.indexOf("RPUSH")).as("the value is sent in parts").isNotNegative();
            for (String key : keys) {
                assertThat(run.call(run.site.cluster.masterOf(key), "LLEN", key).text())
                        .isEqualTo("20");
            }
        }
    }

    @Test
    void shouldRefuseAUserWhoMayOnlyReplicate() {
        try (ResizedSite run = growing(1, 0)) {
            ClusterNode master = run.owners().get(0);
            run.call(master, "ACL", "SETUSER", "replica", "on", ">pw", "+replconf", "+psync");

            Server server = Handles.server(master);
            try (InProcessConnections connection =
                    new InProcessConnections(server.deployment().launcher(), new Login("replica", "pw"))) {
                byte[][] export = NodeAccess.utf8(SlotRequest.EXPORT.command("", false));

                Reply reply = new Reply(connection.call(server.managedNode(), NodeAccess.REPLY_TIMEOUT, export));

                assertThat(reply.text()).isEqualTo("NOPERM Moving slots needs a user with all permissions");
            }
        }
    }

    @Test
    @Tag("slow")
    void shouldFollowAMigrationOfAnOperatorAfterAResize() {
        try (ResizedSite run = growing(1, 0)) {
            run.addLastMachine();
            run.finish(2, -1);
            String key = run.keys.get(0);
            ClusterNode from = run.site.cluster.masterOf(key);
            ClusterNode to = run.site.cluster.masterOf(run.keys.get(16_383));

            run.migrate(0, from, to);
            run.call(to, "CLUSTER", "SETSLOT", "0", "NODE", to.id());
            run.call(from, "CLUSTER", "SETSLOT", "0", "NODE", to.id());
            run.site.run(3000);
            run.cutPower();
            run.machines().forEach(run::start);

            run.checkData();
            assertThat(run.recordOf(to).owned().get(0)).isTrue();
            assertThat(run.recordOf(from).owned().get(0)).isFalse();
        }
    }
}
