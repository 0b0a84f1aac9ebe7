package io.clusterjar.vectorset;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the graph and the collections of its searches. */
class GraphTest {
    private final SplittableRandom random = new SplittableRandom(1);
    private final VectorSet set = new VectorSet(new Space(2, Quantization.NOQUANT), VectorSet.MIN_LINKS, null);

    private Element add(String name, float x, float y) {
        Element element = new Element(name, set.space().encode(new float[] {x, y}), Graph.levelOf(name));
        set.add(element);
        return element;
    }

    @Test
    void shouldFindEnoughElementsWhenNoLinkLeadsToThem() {
        List<Element> unlinked = List.of(add("a", 1, 0), add("b", 1, 1), add("c", 0, 1), add("d", -1, 0));
        unlinked.forEach(set.graph()::adopt);

        List<Neighbor> found = set.graph().search(unlinked.get(0).vector.probe(), 4, LayerSearch.ANY, Long.MAX_VALUE);

        assertThat(found).extracting(Neighbor::element).isEqualTo(unlinked);
    }

    @Test
    void shouldKeepEveryReverseLinkAndTheFarthestWhenIndexesChange() {
        for (int i = 0; i < 2_000; i++) {
            String name = "e" + random.nextInt(200);
            Element old = set.find(name);
            if (old == null) {
                set.graph().insert(add(name, random.nextFloat(), random.nextFloat()), 10);
            } else {
                set.remove(old);
            }
        }

        for (Element element : set.elements().asList()) {
            for (int layer = 0; layer <= element.level(); layer++) {
                assertLinks(element, layer);
            }
        }
    }

    private void assertLinks(Element element, int layer) {
        List<Element> neighbors = set.graph().neighbors(element, layer);
        Neighbor farthest = set.graph().farthest(element, layer);
        assertThat(neighbors).doesNotHaveDuplicates().doesNotContain(element);
        assertThat(neighbors).allMatch(neighbor -> neighbor.layers[layer].contains(element));
        assertThat(farthest == null ? null : (Float) farthest.distance())
                .isEqualTo(neighbors.stream()
                        .map(neighbor -> element.vector.probe().distanceTo(neighbor.vector))
                        .max(Float::compare)
                        .orElse(null));
    }

    @Test
    void shouldRankByDistanceAndThenByIndex() {
        add("a", 1, 0);
        List<Float> distances = List.of(Float.NEGATIVE_INFINITY, -1f, -1e-7f, 0f, 1e-7f, 2f, Float.NaN);

        assertThat(distances.stream()
                        .flatMap(distance ->
                                Stream.of(Neighbor.rank(0, distance), Neighbor.rank(Integer.MAX_VALUE, distance))))
                .isSorted();
        assertThat(distances.stream()
                        .map(distance -> Neighbor.of(Neighbor.rank(0, distance), set.elements())
                                .distance()))
                .isEqualTo(distances);
    }

    @Test
    void shouldOrderAHeapAsAPriorityQueueDoes() {
        LongHeap heap = new LongHeap();
        PriorityQueue<Long> expected = new PriorityQueue<>();
        for (int i = 0; i < 10_000; i++) {
            long value = random.nextLong(-500, 500);
            int operation = expected.isEmpty() ? 0 : random.nextInt(3);
            if (operation == 0) {
                heap.add(value);
                expected.add(value);
            } else if (operation == 1) {
                assertThat(heap.removeHead()).isEqualTo(expected.remove());
            } else {
                heap.replaceHead(value);
                expected.remove();
                expected.add(value);
            }
        }
    }

    @Test
    void shouldForgetAMarkWhenItsEpochRecurs() {
        Marks marks = new Marks();
        marks.clear(2);
        marks.add(0);
        for (int i = 0; i < 600; i++) {
            marks.clear(2);
            assertThat(List.of(marks.contains(0), marks.add(1), marks.add(1))).containsExactly(false, true, false);
        }
    }
}
