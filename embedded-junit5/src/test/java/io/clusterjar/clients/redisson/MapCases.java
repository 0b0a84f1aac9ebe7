package io.clusterjar.clients.redisson;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.redisson.api.EvictionMode;
import org.redisson.api.RBucket;
import org.redisson.api.RListMultimapCache;
import org.redisson.api.RLocalCachedMap;
import org.redisson.api.RMap;
import org.redisson.api.RMapCache;
import org.redisson.api.RSetCache;
import org.redisson.api.RSetMultimap;
import org.redisson.api.options.LocalCachedMapOptions;
import org.redisson.client.codec.IntegerCodec;
import org.redisson.client.codec.StringCodec;
import org.redisson.codec.CompositeCodec;

/**
 * Tests of Redisson's maps and caches. Redisson expires entries by the client's clock, so short TTLs elapse in real
 * time.
 */
interface MapCases extends RedissonFixture {
    @Test
    default void shouldUpdateMapEntriesConditionally() {
        RMap<String, Integer> map = redisson()
                .getMap(
                        "map",
                        // Redis can increment only decimal strings
                        new CompositeCodec(StringCodec.INSTANCE, IntegerCodec.INSTANCE));
        assertThat(map.putIfAbsent("a", 1)).isNull();
        assertThat(map.putIfAbsent("a", 2)).isEqualTo(1);
        assertThat(map.replace("a", 2, 3)).isFalse();
        assertThat(map.replace("a", 1, 3)).isTrue();
        assertThat(map.addAndGet("a", 4)).isEqualTo(7);
        assertThat(map.remove("a", 1)).isFalse();
        assertThat(map.fastRemove("a", "b")).isEqualTo(1);
        assertThat(map).isEmpty();
    }

    @Test
    default void shouldExpireMapCacheEntriesIndividually() {
        RMapCache<String, String> cache = redisson().getMapCache("map-cache");
        cache.put("long", "lived", 1, TimeUnit.HOURS);
        cache.put("idle", "when not read", 1, TimeUnit.HOURS, 50, TimeUnit.MILLISECONDS);
        cache.put("short", "lived", 50, TimeUnit.MILLISECONDS);

        redis().await().until("the short life is over", () -> !cache.containsKey("short"));
        assertThat(cache.containsKey("idle")).isFalse(); // it was written earlier; polling it would reset its idle time

        assertThat(cache.readAllMap()).isEqualTo(Map.of("long", "lived"));
        assertThat(cache.remainTimeToLive("long")).isBetween(1L, 3_600_000L);
        assertThat(cache.putIfAbsent("short", "again", 1, TimeUnit.HOURS)).isNull();
        assertThat(cache.readAllKeySet()).containsExactlyInAnyOrder("long", "short");
    }

    @Test
    default void shouldEvictTheEntryOfAMapCacheThatWasReadLeastOften() {
        RMapCache<String, Integer> cache = redisson().getMapCache("bounded-cache");
        assertThat(cache.trySetMaxSize(2, EvictionMode.LFU)).isTrue();
        cache.put("a", 1);
        cache.put("b", 2);
        assertThat(cache.get("a")).isEqualTo(1);
        cache.put("c", 3);

        assertThat(cache.readAllKeySet()).containsExactlyInAnyOrder("a", "c");
    }

    @Test
    default void shouldUpdateOtherInstancesOfALocalCachedMap() {
        LocalCachedMapOptions<String, String> options = LocalCachedMapOptions.<String, String>name("near")
                .syncStrategy(LocalCachedMapOptions.SyncStrategy.UPDATE);
        RLocalCachedMap<String, String> writer = redisson().getLocalCachedMap(options);
        RLocalCachedMap<String, String> reader = redisson().getLocalCachedMap(options);
        writer.put("price", "1");
        assertThat(reader.get("price")).isEqualTo("1");
        assertThat(reader.getCachedMap()).containsEntry("price", "1");

        writer.put("price", "2");

        redis().await()
                .until(
                        "the change has come",
                        () -> "2".equals(reader.getCachedMap().get("price")));
        writer.destroy();
        reader.destroy();
    }

    @Test
    default void shouldExpireSetCacheMembersIndividually() {
        RSetCache<String> set = redisson().getSetCache("set-cache");
        assertThat(set.add("long", 1, TimeUnit.HOURS)).isTrue();
        assertThat(set.add("long", 1, TimeUnit.HOURS)).isFalse();
        assertThat(set.add("short", 50, TimeUnit.MILLISECONDS)).isTrue();

        // In the last millisecond of the TTL, contains() is already false but readAll() still returns the member.
        redis().await().until("the short life is over", () -> set.readAll().size() == 1);

        assertThat(set.contains("short")).isFalse();
        assertThat(set.readAll()).containsExactly("long");
        assertThat(set.add("short", 1, TimeUnit.HOURS)).isTrue();
    }

    @Test
    default void shouldExpireAMultimapKeyWithItsList() {
        RListMultimapCache<String, Integer> map = redisson().getListMultimapCache("list-multimap");
        map.putAll("kept", List.of(1, 1, 2));
        map.put("lost", 3);
        assertThat(map.get("kept")).containsExactly(1, 1, 2);
        assertThat(map.size()).isEqualTo(4);
        assertThat(map.expireKey("lost", 50, TimeUnit.MILLISECONDS)).isTrue();

        redis().await().until("the key is gone", () -> !map.containsKey("lost"));

        assertThat(map.getAll("lost")).isEmpty();
        assertThat(map.getAll("kept")).containsExactly(1, 1, 2);
    }

    @Test
    default void shouldKeepEachValueOfASetMultimapOnce() {
        RSetMultimap<String, Integer> map = redisson().getSetMultimap("set-multimap");
        assertThat(map.put("a", 1)).isTrue();
        assertThat(map.put("a", 1)).isFalse();
        map.put("a", 2);
        map.put("b", 1);
        assertThat(map.getAll("a")).containsExactlyInAnyOrder(1, 2);
        assertThat(map.containsEntry("b", 2)).isFalse();
        assertThat(map.fastRemove("a")).isEqualTo(1);
        assertThat(map.readAllKeySet()).containsExactly("b");
    }

    @Test
    default void shouldCompareAndSetABucket() {
        RBucket<String> bucket = redisson().getBucket("bucket");
        bucket.set("one", Duration.ofSeconds(10));
        assertThat(bucket.compareAndSet("two", "three")).isFalse();
        assertThat(bucket.compareAndSet("one", "two")).isTrue();
        assertThat(bucket.getAndDelete()).isEqualTo("two");
        bucket.set("three", Duration.ofSeconds(10));

        redis().clock().advance(Duration.ofSeconds(11));

        assertThat(bucket.isExists()).isFalse();
    }
}
