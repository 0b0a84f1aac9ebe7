package io.clusterjar.sentinel;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.base.Bytes;
import io.clusterjar.sentinel.Pretenders.Pretender;
import io.clusterjar.testing.RealSentinel;
import io.clusterjar.testing.RealServer;
import io.clusterjar.testing.RespClient;
import io.clusterjar.testing.RespText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares the events of an embedded and a real sentinel in rare cases: aborted failovers, replicas that ignore
 * {@code SLAVEOF}, and sentinels that change address. Each sentinel monitors its own fake servers, and all cases run
 * concurrently.
 */
@Tag("once")
class SentinelEventsLikeRedisTest {
    private static final String PERIODS =
            "info-period 100 publish-period 50 election-timeout 300 slave-reconf-timeout 300 tilt-trigger 100000";

    /** Maps each master name to the last event that is compared. */
    private static final Map<String, String> LAST = Map.ofEntries(
            Map.entry("lonely", "-failover-abort-no-good-slave"),
            Map.entry("outvoted", "-failover-abort-not-elected"),
            Map.entry("stubborn", "-failover-abort-slave-timeout"),
            Map.entry("slow", "+switch-master"),
            Map.entry("lazy", "+switch-master"),
            Map.entry("overtaken", "+switch-master"),
            Map.entry("returned", "+role-change"),
            Map.entry("astray", "+fix-slave-config"),
            Map.entry("reborn", "+role-change"),
            Map.entry("moved", "+slave"),
            Map.entry("twin", "+sentinel"));

    private static final int NEWER_EPOCH = 1000;

    private static final String ONE = "a".repeat(40);
    private static final String OTHER = "b".repeat(40);
    private static final String SILENT = "c".repeat(40);
    private static final String NEWER = "d".repeat(40);

    @Test
    void shouldTellWhatARealSentinelTells() throws IOException {
        try (RealSentinel real = RealSentinel.start(RealServer.REDIS_7_2);
                EmbeddedSentinel redis =
                        EmbeddedSentinel.builder().replicas(0).sentinels(1).start()) {
            redis.sentinel(0).execute("SENTINEL", "REMOVE", "mymaster");
            CompletableFuture<Map<String, List<String>>> expected =
                    CompletableFuture.supplyAsync(() -> eventsAt(real.port()));

            Map<String, List<String>> told = eventsAt(redis.sentinel(0).port());

            assertThat(told).isEqualTo(expected.join());
            assertThat(told.get("overtaken")).endsWith("by epoch " + NEWER_EPOCH);
        }
    }

    /** Returns the events per master. Retries if machine load caused a false failure detection. */
    private static Map<String, List<String>> eventsAt(int port) {
        Life life = new Life(port);
        Map<String, List<String>> told = life.events();
        for (int again = 0; again < 10 && life.wasDisturbed; again++) {
            life = new Life(port);
            told = life.events();
        }
        return told;
    }

    /** One run of all cases against one sentinel. */
    private static final class Life {
        private final int port;
        private final RespClient sentinel;
        private final Map<String, List<String>> told = new TreeMap<>();
        private final Set<String> open = new HashSet<>(LAST.keySet());
        private boolean wasDisturbed;

        Life(int port) {
            this.port = port;
            sentinel = connect();
        }

        private RespClient connect() {
            try {
                return new RespClient(new Socket(InetAddress.getLoopbackAddress(), port));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        Map<String, List<String>> events() {
            try (sentinel;
                    RespClient listener = connect();
                    Pretenders all = new Pretenders()) {
                LAST.keySet().forEach(name -> sentinel.call("SENTINEL", "REMOVE", name));
                listener.call("PSUBSCRIBE", "*");
                order("DEBUG " + PERIODS);
                order("CONFIG SET resolve-hostnames yes");
                begin(all);
                hearAll(listener, all);
                order("DEBUG tilt-trigger 1");
                open.add("+tilt");
                hearAll(listener, all);
                order("DEBUG tilt-trigger 100000 tilt-period 100");
                open.add("-tilt");
                hearAll(listener, all);
                told.computeIfAbsent("+set", key -> new ArrayList<>()).sort(null);
                return told;
            }
        }

        private void begin(Pretenders all) {
            mortal(all.add("lonely"));
            watch(all, "lonely", "down-after-milliseconds 1500");

            mortal(all.add("outvoted"));
            watch(all, "outvoted", "down-after-milliseconds 1500");
            Pretender silent = all.add("silent");
            greet(SILENT, silent, "outvoted", all.at("outvoted"), 0);

            follow(mortal(all.add("stubborn")), all.add("next")).obeys = false;
            watch(all, "stubborn", "down-after-milliseconds 1500");

            Pretender slow = mortal(all.add("slow"));
            follow(slow, all.add("next")).id = '0';
            follow(slow, all.add("rest")).obeys = false;
            follow(slow, all.add("rest")).obeys = false;
            watch(all, "slow", "down-after-milliseconds 1500");

            Pretender lazy = mortal(all.add("lazy"));
            follow(lazy, all.add("next")).id = '0';
            follow(lazy, all.add("rest")).obeys = false;
            watch(all, "lazy", "down-after-milliseconds 1500 parallel-syncs 2");

            Pretender overtaken = mortal(all.add("overtaken"));
            follow(overtaken, all.add("next")).id = '0';
            follow(overtaken, all.add("rest")).obeys = false;
            watch(all, "overtaken", "down-after-milliseconds 1500");
            all.add("newer");

            follow(all.add("returned"), all.add("replica")).master = null;
            watch(all, "returned", "quorum 1");

            follow(all.add("astray"), all.add("replica")).master = all.add("elsewhere");
            watch(all, "astray", "failover-timeout 200");

            Pretender reborn = all.add("reborn");
            reborn.rebornAt = 3;
            reborn.doubts = number -> number == 5;
            watch(all, "reborn", "auth-pass secret");

            Pretender moved = all.add("moved");
            watch(all, "moved", "rename-command A b");
            Pretender twin = all.add("twin");
            watch(all, "twin", "master-reboot-down-after-period 0");
            Pretender first = all.add("first");
            Pretender second = all.add("second");
            greet(ONE, first, "twin", twin, 0);
            greet(ONE, first, "moved", moved, 0);
            hello("localhost", ONE, first, "moved", moved, 0); // the same address, by name
            greet(ONE, second, "moved", moved, 0);
            greet(OTHER, second, "moved", moved, 0);
            greet(OTHER, second, "moved", second, 7);
        }

        private static Pretender mortal(Pretender master) {
            master.lastInfo = 5;
            return master;
        }

        private static Pretender follow(Pretender master, Pretender replica) {
            master.replicas.add(replica);
            replica.master = master;
            return replica;
        }

        private void watch(Pretenders all, String name, String options) {
            order("MONITOR " + name + " 127.0.0.1 " + all.at(name).port + " 1");
            order("SET " + name + " " + options);
        }

        /** Publishes a hello message from another sentinel at the address of {@code at}. */
        private void greet(String id, Pretender at, String name, Pretender master, int epoch) {
            hello("127.0.0.1", id, at, name, master, epoch);
        }

        private void hello(String host, String id, Pretender at, String name, Pretender master, int epoch) {
            String hello =
                    String.join(",", host, text(at.port), id, "0", name, "127.0.0.1", text(master.port), text(epoch));
            assertThat(sentinel.call("PUBLISH", "__sentinel__:hello", hello)).isEqualTo(":1\r\n");
        }

        private static String text(int number) {
            return Integer.toString(number);
        }

        private void order(String words) {
            assertThat(sentinel.call(("SENTINEL " + words).split(" ")))
                    .as(words)
                    .isEqualTo("+OK\r\n");
        }

        private void hearAll(RespClient listener, Pretenders all) {
            while (!open.isEmpty() && !wasDisturbed) {
                try {
                    hear(listener, all);
                } catch (UncheckedIOException e) {
                    throw new AssertionError("nothing more about " + open + " after " + told, e);
                }
            }
        }

        private String epochOf(String name) {
            List<String> fields = Stream.of(RespText.wordsOf(sentinel.call(RespText.words("SENTINEL MASTER " + name))))
                    .map(Bytes::text)
                    .toList();
            return fields.get(fields.indexOf("config-epoch") + 1);
        }

        /**
         * Records an event. Consecutive duplicates count once, because a sentinel repeats an event until {@code INFO}
         * shows the new role.
         */
        private void note(String name, String step) {
            List<String> steps = told.computeIfAbsent(name, key -> new ArrayList<>());
            if (steps.isEmpty() || !steps.get(steps.size() - 1).equals(step)) {
                steps.add(step);
            }
        }

        /** Reads and records one event, and shortens the failover timeout if the case expects a timeout next. */
        private void hear(RespClient listener, Pretenders all) {
            byte[][] message = RespText.wordsOf(listener.read());
            String event = Bytes.text(message[2]);
            String text = Bytes.text(message[3]);
            String name = text.replaceFirst("^master |.* @ ", "").replaceFirst(" .*", "");
            if (!LAST.containsKey(name)) {
                if (open.remove(event)) {
                    told.put(event, List.of(text));
                }
                return; // epoch and vote events have no master name
            }
            if (event.equals("+set")) { // caused by SENTINEL SET, so its position varies
                told.computeIfAbsent(event, key -> new ArrayList<>()).add(all.named(text));
            } else if (open.contains(name)) {
                note(name, event + " " + all.named(text));
                wasDisturbed |= event.equals("-sdown") && text.startsWith("master ")
                        || event.equals("+sdown") && text.startsWith("slave ")
                        || event.startsWith("-failover-abort") && !event.equals(LAST.get(name));
                if (name.equals("overtaken") && event.equals("+slave-reconf-sent")) {
                    // A newer failover restores the old master, but this one continues.
                    greet(NEWER, all.at("newer"), name, all.at(name), NEWER_EPOCH);
                    order("SET " + name + " failover-timeout 100");
                }
                if (name.equals("stubborn") && event.equals("+failover-state-wait-promotion")
                        || name.equals("slow") && event.equals("+slave-reconf-sent")) {
                    order("SET " + name + " failover-timeout 100");
                }
                if (name.equals("overtaken") && event.equals("+switch-master")) {
                    note(name, "by epoch " + epochOf(name));
                }
                if (event.equals(LAST.get(name))) {
                    open.remove(name);
                }
            }
        }
    }
}
