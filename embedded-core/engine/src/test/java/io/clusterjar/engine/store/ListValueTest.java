package io.clusterjar.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.util.Bytes;
import io.clusterjar.testing.Tier;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares a list with a {@code java.util} model, and checks the encoding thresholds of Redis 7.2. */
class ListValueTest {
    private static void push(ListValue list, boolean atHead, String element) {
        byte[] bytes = Bytes.latin1(element);
        list.beforeGrow(bytes.length, 1, -2);
        list.push(atHead, bytes, 0, bytes.length);
    }

    private static List<String> elements(ListValue list) {
        List<String> all = new ArrayList<>();
        list.forEachWhile(element -> all.add(Bytes.text(element)));
        return all;
    }

    @Test
    void shouldBecomeQuicklistWhenListpackWouldPassItsLimit() {
        ListValue list = new ListValue(-2);
        push(list, false, "x".repeat(4000));
        push(list, false, "x".repeat(4000));
        assertThat(list.encoding()).isEqualTo("listpack");
        push(list, false, "x".repeat(400));
        assertThat(list.encoding()).isEqualTo("quicklist");
    }

    @Test
    void shouldPopElementWhenItIsLargerThanANode() {
        ListValue list = new ListValue(-2);
        for (boolean atHead : new boolean[] {true, false}) {
            push(list, false, "x".repeat(9000));
            push(list, false, "y".repeat(9000));
            assertThat(nodes(list)).hasSize(2);
            assertThat(list.pop(atHead)).hasSize(9000);
            assertThat(list.pop(atHead)).hasSize(9000);
            assertThat(list.pop(atHead)).isNull();
        }
    }

    @Test
    void shouldBecomeListpackWhenOneNodeOfHalfTheLimitIsLeft() {
        ListValue list = new ListValue(4);
        for (int i = 0; i < 5; i++) {
            byte[] bytes = Bytes.decimal(i);
            list.beforeGrow(1, 1, 4);
            list.push(false, bytes, 0, 1);
        }
        assertThat(list.encoding()).isEqualTo("quicklist");
        list.pop(false);
        list.afterShrink(4);
        list.pop(false);
        list.afterShrink(4);
        assertThat(list.encoding()).isEqualTo("quicklist");
        list.pop(false);
        list.afterShrink(4);
        assertThat(list.encoding()).isEqualTo("listpack");
        assertThat(elements(list)).containsExactly("0", "1");
    }

    @Test
    void shouldAcceptLowestConfigurableLimit() {
        ListValue list = new ListValue(Integer.MIN_VALUE);
        list.beforeGrow(1, 1, Integer.MIN_VALUE);
        list.push(false, Bytes.latin1("a"), 0, 1);
        assertThat(list.encoding()).isEqualTo("listpack");
    }

    @Test
    void shouldAddNodeWhenReplacementWouldExceedNodeSize() {
        ListValue list = new ListValue(128);
        List<String> model = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            push(list, false, "" + i);
            model.add("" + i);
        }
        byte[] large = Bytes.latin1("x".repeat(3000));
        for (int index : new int[] {0, 99, 50, -50, -1, 7, 8, 9, 10, 11, -100}) {
            list.beforeGrow(large.length, 1, 128);
            assertThat(list.set(index, large, 0, large.length, 10_000)).isTrue();
            model.set(index < 0 ? index + 100 : index, Bytes.text(large));
            assertThat(elements(list)).isEqualTo(model);
        }
        assertThat(nodes(list)).allMatch(node -> node.lengthBytes() <= 10_000);
        assertThat(list.set(100, large, 0, large.length, 10_000)).isFalse();
    }

    @Test
    void shouldSplitNodeWhenInsertedInItsMiddle() {
        ListValue list = new ListValue(3);
        for (String element : List.of("a", "b", "c", "d", "e", "f")) {
            list.beforeGrow(1, 1, 3);
            list.push(false, Bytes.latin1(element), 0, 1);
        }
        list.cursor(1, false).insert(true, Bytes.latin1("x"), 0, 1);
        assertThat(elements(list)).containsExactly("a", "b", "x", "c", "d", "e", "f");
        assertThat(nodes(list)).allMatch(node -> node.count() <= 3);
    }

    /** Unlinks the head node, so that a traversal from the head would fail. */
    @Test
    void shouldRemoveNearTailWithoutTraversingFromHead() {
        ListValue list = new ListValue(3);
        list.beforeGrow(0, 4, 3);
        for (int i = 0; i < 100; i++) {
            list.push(false, Bytes.latin1("x"), 0, 1);
        }
        list.head().next = null;
        list.removeRange(90, 10);
        assertThat(list.size()).isEqualTo(90);
    }

    @Test
    void shouldBeEqualWhenRebuiltFromItsNodes() {
        ListValue list = new ListValue(3);
        for (int i = 0; i < 100; i++) {
            list.beforeGrow(2, 1, 3);
            list.push(i % 2 == 0, Bytes.decimal(i), 0, Bytes.decimal(i).length);
        }
        ListValue again = ListValue.of(nodes(list.copy()), 3);
        assertThat(elements(again)).isEqualTo(elements(list));
        assertThat(again.encoding()).isEqualTo("quicklist");
    }

    @Test
    void shouldSaveMemoryWhenElementsSharePrefix() {
        ListValue list = new ListValue(-2);
        List<String> model = new ArrayList<>();
        for (int i = 0; i < 20_000; i++) {
            String element = i % 10 == 0 ? "" + i : "invoice:2026:" + i;
            list.beforeGrow(element.length(), 1, -2);
            push(list, false, element);
            model.add(element);
        }
        assertThat(list.memoryBytes()).isLessThan(20_000 * 8);
        SplittableRandom random = new SplittableRandom(11);
        for (int i = 0; i < 300; i++) {
            change(random, list, model, -2);
            assertThat(list.size()).isEqualTo(model.size());
        }
        assertThat(elements(list)).isEqualTo(model);
        assertThat(elements(list.copy())).isEqualTo(model);
        list.removeRange(10, model.size() - 20);
        model.subList(10, model.size() - 10).clear();
        assertThat(elements(list)).isEqualTo(model);
    }

    @ParameterizedTest
    @CsvSource({"3, 1", "1, 2", "-1, 3", "5, 4", "-2, 5"})
    void shouldAgreeWithAnArrayListWhenChangedAtRandom(int limit, long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        ListValue list = new ListValue(limit);
        List<String> model = new ArrayList<>();
        int rounds = Tier.select(1000, 4000);
        for (int i = 0; i < rounds; i++) {
            change(random, list, model, limit);
            if (i % 20 == 0) {
                assertThat(elements(list)).as("seed=%d step=%d", seed, i).isEqualTo(model);
                assertThat(nodes(list)).as("seed=%d step=%d", seed, i).noneMatch(n -> n.isEmpty() && list.size() > 0);
            }
            assertThat(list.size()).isEqualTo(model.size());
        }
    }

    private static void change(SplittableRandom random, ListValue list, List<String> model, int limit) {
        String element = random.nextInt(5) == 0 ? "y".repeat(random.nextInt(2000)) : "" + random.nextInt(100);
        byte[] bytes = Bytes.latin1(element);
        int index = model.isEmpty() ? 0 : random.nextInt(model.size());
        switch (random.nextInt(8)) {
            case 0, 1 -> {
                boolean atHead = random.nextBoolean();
                list.beforeGrow(bytes.length, 1, limit);
                list.push(atHead, bytes, 0, bytes.length);
                model.add(atHead ? 0 : model.size(), element);
            }
            case 2, 3 -> {
                if (!model.isEmpty()) {
                    boolean after = random.nextBoolean();
                    list.beforeGrow(bytes.length, 1, limit);
                    list.cursor(index, false).insert(after, bytes, 0, bytes.length);
                    model.add(after ? index + 1 : index, element);
                }
            }
            case 4 -> {
                boolean atHead = random.nextBoolean();
                byte[] popped = list.pop(atHead);
                String expected = model.isEmpty() ? null : model.remove(atHead ? 0 : model.size() - 1);
                assertThat(popped == null ? null : Bytes.text(popped)).isEqualTo(expected);
                list.afterShrink(limit);
            }
            case 5 -> {
                if (!model.isEmpty()) {
                    assertThat(list.set(index - model.size(), bytes, 0, bytes.length))
                            .isTrue();
                    model.set(index, element);
                }
            }
            case 6 -> {
                int count = Math.min(random.nextInt(4), model.size() - index);
                list.removeRange(index, count);
                model.subList(index, index + count).clear();
                list.afterShrink(limit);
            }
            default -> removeEqual(random, list, model);
        }
    }

    private static void removeEqual(SplittableRandom random, ListValue list, List<String> model) {
        boolean reverse = random.nextBoolean();
        byte[] bytes = Bytes.decimal(random.nextInt(100));
        String element = Bytes.text(bytes);
        ListValue.Cursor at = list.cursor(reverse ? -1 : 0, reverse);
        while (at.hasElement()) {
            if (at.matches(bytes, 0, bytes.length)) {
                at.remove();
            } else {
                at.advance();
            }
        }
        model.removeIf(element::equals);
    }

    private static List<Listpack> nodes(ListValue list) {
        return Stream.iterate(list.head(), Objects::nonNull, node -> node.next)
                .map(ListNode::readable)
                .toList();
    }
}
