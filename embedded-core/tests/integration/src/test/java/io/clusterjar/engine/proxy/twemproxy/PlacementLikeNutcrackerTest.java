package io.clusterjar.engine.proxy.twemproxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.time.SeededRandom;
import io.clusterjar.engine.proxy.ProxyFixture;
import io.clusterjar.testing.RealNutcracker;
import io.clusterjar.testing.RespClient;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Compares key placement with a real nutcracker for every hash, the deterministic distributions and several weights.
 * {@code -Dclusterjar.test.keys=N} sets the number of keys per combination.
 */
@Timeout(value = 1, unit = TimeUnit.HOURS) // allows for a large clusterjar.test.keys
class PlacementLikeNutcrackerTest {
    private static final int KEYS = Integer.getInteger("clusterjar.test.keys", 500);
    private static final int BATCH = 500;
    private static final List<int[]> WEIGHTS =
            List.of(new int[] {1, 1, 1}, new int[] {1, 2, 5, 1, 30}, new int[] {7, 7}, new int[] {100, 1, 3, 3});

    /** Returns random keys: half binary, half printable, some with a hash tag. */
    private static byte[][] keys() {
        SeededRandom random = new SeededRandom(1);
        byte[][] keys = new byte[KEYS][];
        for (int i = 0; i < KEYS; i++) {
            byte[] key = new byte[1 + random.nextInt(i % 10 == 0 ? 300 : 30)];
            for (int j = 0; j < key.length; j++) {
                key[j] = (byte) (i % 2 == 0 ? random.nextInt(256) : "abcxyz0189{}:-_".charAt(random.nextInt(15)));
            }
            keys[i] = key;
        }
        return keys;
    }

    @Test
    void shouldRouteEachKeyLikeNutcracker() {
        byte[][] keys = keys();
        try (ProxyFixture fixture = new ProxyFixture()) {
            List<Address> servers = new ArrayList<>();
            for (int i = 0; i < 5; i++) {
                servers.add(fixture.startStubServer("s" + i));
            }
            // One process for all hashes would need more ports than a block of FreePorts has.
            for (KeyHash hash : KeyHash.values()) {
                List<PoolConfig> pools = new ArrayList<>();
                List<String> files = new ArrayList<>();
                for (Distribution distribution : List.of(Distribution.KETAMA, Distribution.MODULA)) {
                    for (int[] weights : WEIGHTS) {
                        describe(servers, hash, distribution, weights, pools, files);
                    }
                }
                try (RealNutcracker nutcracker = RealNutcracker.start(files)) {
                    for (int pool = 0; pool < pools.size(); pool++) {
                        compare(pools.get(pool), keys, nutcracker, pool);
                    }
                }
            }
        }
    }

    private static void describe(
            List<Address> servers,
            KeyHash hash,
            Distribution distribution,
            int[] weights,
            List<PoolConfig> pools,
            List<String> files) {
        Map<String, String> values = new LinkedHashMap<>();
        values.put("redis", "true");
        values.put("hash", hash.name().toLowerCase(Locale.ROOT));
        values.put("distribution", distribution.name().toLowerCase(Locale.ROOT));
        boolean tagged = weights.length == 3;
        if (tagged) {
            values.put("hash_tag", "\"{}\"");
        }
        StringBuilder file = new StringBuilder();
        values.forEach((name, value) -> file.append(name + ": " + value + "\n"));
        file.append("servers:\n");
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < weights.length; i++) {
            lines.add(servers.get(i) + ":" + weights[i] + (i % 2 == 0 ? "" : " server" + i));
            file.append("  - " + lines.get(i) + "\n");
        }
        files.add(file.toString());
        values.put("listen", "127.0.0.1:0");
        if (tagged) {
            values.put("hash_tag", "{}");
        }
        pools.add(PoolConfig.of(hash + " " + distribution + " " + weights.length, values, lines));
    }

    private static void compare(PoolConfig config, byte[][] keys, RealNutcracker nutcracker, int pool) {
        KeyRouter router = new KeyRouter(config, new SeededRandom(1));
        try (RespClient client = nutcracker.connect(pool)) {
            for (int from = 0; from < keys.length; from += BATCH) {
                int to = Math.min(keys.length, from + BATCH);
                for (int i = from; i < to; i++) {
                    client.send("GET".getBytes(StandardCharsets.ISO_8859_1), keys[i]);
                }
                for (int i = from; i < to; i++) {
                    String server = new String(client.read(), StandardCharsets.ISO_8859_1);
                    int found = router.serverOf(keys[i], 0, keys[i].length);
                    int written = config.servers().indexOf(config.servers.get(found));
                    assertThat("$2\r\ns" + written + "\r\n")
                            .as("%s keeps %s", config.name(), new String(keys[i], StandardCharsets.ISO_8859_1))
                            .isEqualTo(server);
                }
            }
        }
    }
}
