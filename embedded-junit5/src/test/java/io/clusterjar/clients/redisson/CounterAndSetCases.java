package io.clusterjar.clients.redisson;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.redisson.api.RAtomicDouble;
import org.redisson.api.RAtomicLong;
import org.redisson.api.RBitSet;
import org.redisson.api.RBloomFilter;
import org.redisson.api.RGeo;
import org.redisson.api.RHyperLogLog;
import org.redisson.api.RIdGenerator;
import org.redisson.api.RLexSortedSet;
import org.redisson.api.RLongAdder;
import org.redisson.api.RScoredSortedSet;
import org.redisson.api.RSet;
import org.redisson.api.RSortedSet;
import org.redisson.api.geo.GeoSearchArgs;
import org.redisson.api.geo.GeoUnit;

/** Tests of Redisson's counters, sets, sorted sets, geospatial indexes and probabilistic structures. */
interface CounterAndSetCases extends RedissonFixture {
    @Test
    default void shouldIncrementAtomically() {
        RAtomicLong counter = redisson().getAtomicLong("atomic-long");
        List<FutureTask<Long>> adding = IntStream.range(0, 4)
                .mapToObj(i -> RedissonFixture.startInOtherThread(() -> {
                    for (int n = 0; n < 25; n++) {
                        counter.incrementAndGet();
                    }
                    return counter.get();
                }))
                .toList();
        adding.forEach(redis().await()::resultOf);
        assertThat(counter.compareAndSet(99, 0)).isFalse();
        assertThat(counter.compareAndSet(100, Long.MAX_VALUE - 1)).isTrue();
        assertThat(counter.getAndIncrement()).isEqualTo(Long.MAX_VALUE - 1);
        assertThat(counter.getAndSet(7)).isEqualTo(Long.MAX_VALUE);
        assertThat(counter.getAndDelete()).isEqualTo(7);
    }

    @Test
    default void shouldAddFractions() {
        RAtomicDouble number = redisson().getAtomicDouble("atomic-double");
        assertThat(number.addAndGet(0.1)).isEqualTo(0.1);
        assertThat(number.addAndGet(0.2)).isEqualTo(0.3); // Redis adds with more precision than a double has
        assertThat(number.compareAndSet(0.3, -1.5)).isTrue();
        assertThat(number.decrementAndGet()).isEqualTo(-2.5);
    }

    @Test
    default void shouldSumAllAdders() {
        RLongAdder first = redisson().getLongAdder("adder");
        RLongAdder second = redisson().getLongAdder("adder");
        first.add(5);
        second.increment();
        assertThat(first.sum()).isEqualTo(6);
        first.destroy();
        second.destroy();
    }

    @Test
    default void shouldGenerateUniqueIds() {
        RIdGenerator ids = redisson().getIdGenerator("ids");
        assertThat(ids.tryInit(100, 10)).isTrue();
        Set<Long> seen = new HashSet<>();
        for (int i = 0; i < 25; i++) {
            seen.add(ids.nextId());
        }
        seen.add(redisson().getIdGenerator("ids").nextId()); // another generator allocates its own block
        assertThat(seen).hasSize(26).allMatch(id -> id >= 100 && id < 140);
    }

    @Test
    default void shouldFindAddedElementsInABloomFilter() {
        RBloomFilter<String> filter = redisson().getBloomFilter("bloom");
        assertThat(filter.tryInit(1_000, 0.01)).isTrue();
        assertThat(redisson().getBloomFilter("bloom").tryInit(5_000, 0.01)).isFalse();
        for (int i = 0; i < 200; i++) {
            filter.add("seen " + i);
        }
        assertThat(IntStream.range(0, 200)).allMatch(i -> filter.contains("seen " + i));
        assertThat(IntStream.range(0, 200)
                        .filter(i -> filter.contains("new " + i))
                        .count())
                .isLessThan(10);
        assertThat(filter.count()).isBetween(190L, 210L);
    }

    @Test
    default void shouldEstimateCardinality() {
        RHyperLogLog<String> monday = redisson().getHyperLogLog("{visits}:monday");
        RHyperLogLog<String> tuesday = redisson().getHyperLogLog("{visits}:tuesday");
        for (int i = 0; i < 500; i++) {
            monday.add("visitor " + i);
            tuesday.add("visitor " + (i + 250));
        }
        assertThat(monday.add("visitor 1")).isFalse();
        assertThat(monday.count()).isBetween(480L, 520L);
        assertThat(monday.countWith("{visits}:tuesday")).isBetween(720L, 780L);
    }

    @Test
    default void shouldSearchByRadius() {
        RGeo<String> cities = redisson().getGeo("geo");
        cities.add(13.361389, 38.115556, "Palermo");
        cities.add(15.087269, 37.502669, "Catania");
        assertThat(cities.dist("Palermo", "Catania", GeoUnit.KILOMETERS)).isBetween(166.2, 166.4);
        assertThat(cities.search(GeoSearchArgs.from(15, 37).radius(100, GeoUnit.KILOMETERS)))
                .containsExactly("Catania");
        assertThat(cities.searchWithDistance(GeoSearchArgs.from(15, 37).radius(200, GeoUnit.KILOMETERS)))
                .containsOnlyKeys("Catania", "Palermo");
    }

    @Test
    default void shouldRankByScore() {
        RScoredSortedSet<String> scores = redisson().getScoredSortedSet("scores");
        scores.add(1, "a");
        scores.add(3, "c");
        assertThat(scores.addAndGetRank(2, "b")).isEqualTo(1);
        assertThat(scores.addScoreAndGetRevRank("a", 5)).isZero();
        assertThat(scores.valueRange(0, -1)).containsExactly("b", "c", "a");
        assertThat(scores.getScore(List.of("a", "b"))).containsExactly(6.0, 2.0);
        assertThat(scores.pollFirst()).isEqualTo("b");
        assertThat(scores.removeRangeByScore(3, true, 6, false)).isEqualTo(1);
        assertThat(scores.firstScore()).isEqualTo(6);
    }

    @Test
    default void shouldSortWordsAndObjects() {
        RLexSortedSet words = redisson().getLexSortedSet("words");
        words.addAll(List.of("d", "b", "a", "c"));
        Collection<String> middle = words.range("a", false, "c", true);
        assertThat(middle).containsExactly("b", "c");
        assertThat(words.rank("d")).isEqualTo(3);
        assertThat(words.removeRangeTail("c", true)).isEqualTo(2);

        RSortedSet<Integer> numbers = redisson().getSortedSet("sorted");
        numbers.addAll(List.of(3, 1, 2));
        assertThat(numbers.add(1)).isFalse();
        assertThat(numbers.readAll()).containsExactly(1, 2, 3);
        assertThat(numbers.last()).isEqualTo(3);
    }

    @Test
    default void shouldCombineSetsAndBits() {
        RSet<Integer> one = redisson().getSet("{sets}:1");
        one.addAll(Set.of(1, 2, 3));
        redisson().<Integer>getSet("{sets}:2").addAll(Set.of(2, 3, 4));
        assertThat(one.readIntersection("{sets}:2")).containsExactlyInAnyOrder(2, 3);
        assertThat(one.move("{sets}:2", 1)).isTrue();
        assertThat(one.retainAll(Set.of(3))).isTrue();
        assertThat(one.readAll()).containsExactly(3);

        RBitSet bits = redisson().getBitSet("bits");
        bits.set(3, 20);
        bits.clear(10);
        assertThat(bits.cardinality()).isEqualTo(16);
        assertThat(bits.length()).isEqualTo(20);
        assertThat(bits.asBitSet().nextClearBit(3)).isEqualTo(10);
    }
}
