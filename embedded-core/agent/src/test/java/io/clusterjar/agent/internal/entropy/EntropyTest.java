package io.clusterjar.agent.internal.entropy;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.DefaultChannelId;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Method;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EntropyTest {

    private static final ProcessProbe PROBE = new ProcessProbe();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "threadLocalRandom",
                "random",
                "splittableRandom",
                "randomGenerator",
                "secureRandom",
                "sha1Prng",
                "uuid",
                "methodReferences",
                "mathRandom",
                "shuffle",
                "sharedRandom",
                "processId",
                "channelId"
            })
    void shouldDependOnlyOnSeedProcessAndIncarnation(String source) {
        List<String> first = PROBE.call(1, Draws.class, source, "app-1", "app-2", "app-1");
        List<String> other = PROBE.call(2, Draws.class, source, "app-1");

        assertThat(PROBE.call(1, Draws.class, source, "app-1", "app-2", "app-1"))
                .isEqualTo(first);
        assertThat(first).doesNotHaveDuplicates().doesNotContainAnyElementsOf(other);
    }

    @Test
    void shouldReportAFixedDiskSize() {
        assertThat(PROBE.call(1, Draws.class, "diskSpace", "app-1")).containsExactly("[107374182400, 53687091200, 0]");
    }

    @Test
    void shouldNotShiftTheNumbersOfOneClassWhenAnotherDraws() {
        assertThat(PROBE.call(1, Draws.class, "uuidAfterOtherClass", "app-1"))
                .isEqualTo(PROBE.call(1, Draws.class, "uuid", "app-1"));
    }

    @Test
    void shouldKeepTheSequenceOfAGeneratorWithAChosenSeed() throws Exception {
        assertThat(PROBE.call(1, Draws.class, "chosenSeeds", "app-1"))
                .containsExactly(Draws.chosenSeeds().toString());
    }

    @Test
    void shouldLeaveThreadsOutsideASimulationRandom() {
        PROBE.call(1, Draws.class, "random", "app-1");

        assertThat(Stream.generate(() -> List.of(Draws.random(), Draws.uuid(), Draws.splittableRandom()))
                        .limit(10)
                        .flatMap(List::stream))
                .doesNotHaveDuplicates();
    }

    /** The expected values are constants, so they hold for every JVM and JDK. */
    @Test
    void shouldOrderObjectsWithoutAHashCodeAlikeInEveryJvm() {
        assertThat(PROBE.call(1, Orders.class, "identityOrders", "app-1", "app-2"))
                .containsOnly("312023012130 103232101320 302130211320 231023100123 130213200321 130202313201 "
                        + "321002312301 130210322103");
    }

    @Test
    void shouldHashNestedRecordsAlikeOnEveryJdk() {
        assertThat(PROBE.call(1, Orders.class, "recordHash", "app-1", "app-2")).containsOnly("682281755");
    }

    @Test
    void shouldRepeatTheHashInTheTextOfAnObjectWithoutToString() {
        assertThat(PROBE.call(1, Orders.class, "defaultText", "app-1"))
                .isEqualTo(PROBE.call(1, Orders.class, "defaultText", "app-1"));
    }

    @Test
    void shouldIterateImmutableCollectionsAlikeInEveryJvm() {
        assertThat(PROBE.call(1, Orders.class, "immutableOrders", "app-1"))
                .containsExactly("[[b, a], [a, b, c, d, e], {1=1, 2=2, 3=3}]");
    }

    @Test
    void shouldIterateCopiesOfHashTablesAlikeOnEveryJdk() {
        assertThat(PROBE.call(1, Orders.class, "firstKeysOfCopies", "app-1")).containsExactly("[1, 1, 16]");
    }

    @Test
    void shouldListMethodsByName() {
        assertThat(PROBE.call(1, Orders.class, "methodOrder", "app-1")).containsExactly("[alpha, close, run, zeta]");
    }

    @Test
    void shouldGiveManyObjectsDifferentHashes() {
        assertThat(PROBE.call(1, Orders.class, "distinctHashes", "app-1")).containsExactly("1000");
    }

    /** An enum is initialized once, as a library class is. */
    enum Library {
        INSTANCE(new Random());

        final Random random;

        Library(Random random) {
            this.random = random;
        }
    }

    static final class OtherClass {
        static void draw() {
            ThreadLocalRandom.current().nextInt();
        }
    }

    static final class Draws {
        static Object threadLocalRandom() {
            return ThreadLocalRandom.current().nextLong();
        }

        static Object random() {
            return new Random().nextLong();
        }

        static Object splittableRandom() {
            return new SplittableRandom().nextLong();
        }

        static Object randomGenerator() {
            return RandomGenerator.getDefault().nextLong();
        }

        static Object secureRandom() {
            return new SecureRandom().nextLong() + Arrays.toString(SecureRandom.getSeed(8));
        }

        static Object sha1Prng() throws Exception {
            return SecureRandom.getInstance("SHA1PRNG").nextLong();
        }

        static Object uuid() {
            return UUID.randomUUID();
        }

        static Object uuidAfterOtherClass() {
            OtherClass.draw();
            return UUID.randomUUID();
        }

        static Object methodReferences() {
            return Stream.<Supplier<Object>>of(UUID::randomUUID, Math::random)
                    .map(Supplier::get)
                    .toList();
        }

        static Object mathRandom() {
            return Math.random();
        }

        static Object shuffle() {
            List<Integer> list = new ArrayList<>(IntStream.range(0, 20).boxed().toList());
            Collections.shuffle(list);
            return list;
        }

        static Object sharedRandom() {
            return Library.INSTANCE.random.nextGaussian();
        }

        static Object diskSpace() {
            return List.of(
                    new File(".").getTotalSpace(), new File(".").getUsableSpace(), new File("missing").getFreeSpace());
        }

        static Object processId() {
            return ProcessHandle.current().pid() + " "
                    + ManagementFactory.getRuntimeMXBean().getName();
        }

        static Object channelId() {
            return DefaultChannelId.newInstance().asLongText();
        }

        static Object chosenSeeds() throws Exception {
            Random reseeded = new Random();
            reseeded.setSeed(8);
            SecureRandom keys = SecureRandom.getInstance("SHA1PRNG");
            keys.setSeed(9);
            return List.of(
                    new Random(7).nextLong(), reseeded.nextLong(), keys.nextLong(), new SplittableRandom(7).nextLong());
        }
    }

    enum Color {
        RED,
        GREEN,
        BLUE,
        BLACK
    }

    record Key(Color color, Object owner) {}

    record Nested(Key first, Object second, int number, Runnable task, Listener listener, Object absent) {}

    interface Shuffled {
        void zeta();

        void run();

        void alpha();

        void close();
    }

    static final class Listener {
        synchronized void register(Collection<Object> listeners) {
            listeners.add(this);
        }
    }

    static final class Orders {
        static Object defaultText() {
            return List.of(new Object(), new byte[0]).toString();
        }

        @SuppressWarnings("FutureReturnValueIgnored") // The future is only a key.
        static Object identityOrders() {
            List<Class<?>> classes = List.of(Color.class, Key.class, Shuffled.class, Listener.class);
            List<IntFunction<Object>> kinds = List.of(
                    i -> new Object(),
                    i -> new Listener(),
                    i -> Color.values()[i],
                    classes::get,
                    i -> (Supplier<Integer>) () -> i,
                    i -> CompletableFuture.completedFuture(i).thenApply(value -> value),
                    i -> new Thread(() -> {}),
                    i -> new Key(Color.RED, new int[0]));
            List<String> orders = new ArrayList<>();
            for (IntFunction<Object> kind : kinds) {
                orders.add(order(kind, new HashSet<>())
                        + order(kind, ConcurrentHashMap.newKeySet())
                        + order(kind, Collections.newSetFromMap(new IdentityHashMap<>())));
            }
            return String.join(" ", orders);
        }

        private static String order(IntFunction<Object> kind, Set<Object> set) {
            List<Object> objects = IntStream.range(0, 4).mapToObj(kind).toList();
            for (Object object : objects) {
                if (object instanceof Listener listener) {
                    listener.register(set);
                } else {
                    set.add(object);
                }
            }
            StringBuilder order = new StringBuilder();
            set.forEach(object -> order.append(objects.indexOf(object)));
            return order.toString();
        }

        static Object recordHash() {
            Key key = new Key(Color.BLUE, new Object());
            return new Nested(key, new Object(), 7, () -> {}, new Listener(), null).hashCode();
        }

        static Object immutableOrders() {
            return List.of(Set.of("a", "b"), Set.of("a", "b", "c", "d", "e"), Map.of(1, 1, 2, 2, 3, 3));
        }

        /** The first key is a multiple of the table's size if there is one, and otherwise 1. */
        static Object firstKeysOfCopies() {
            Map<Integer, Integer> six = Map.of(8, 0, 1, 0, 2, 0, 3, 0, 4, 0, 5, 0);
            Map<Integer, Integer> other = Map.of(16, 0, 1, 0, 2, 0, 3, 0, 4, 0, 5, 0, 6, 0, 7, 0);
            List<Integer> twelve = List.of(16, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11);
            return Stream.of(
                            new HashMap<>(six).keySet(), new HashSet<>(twelve), new ConcurrentHashMap<>(other).keySet())
                    .map(keys -> keys.iterator().next())
                    .toList();
        }

        static Object methodOrder() {
            return Arrays.stream(Shuffled.class.getDeclaredMethods())
                    .map(Method::getName)
                    .toList();
        }

        static Object distinctHashes() {
            return Stream.generate(Object::new)
                    .limit(1000)
                    .map(object -> System.identityHashCode(object))
                    .distinct()
                    .count();
        }
    }
}
