package io.clusterjar.vectorset;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/**
 * The elements of a set by {@link Element#index}. They are in the order of insertion, except that the last one fills
 * the gap of a removed one. They are in arrays, because the cast in a list would cost each access a cache miss.
 */
final class Elements {
    private Element[] elements = new Element[1];

    /** Repeats {@link Element#vector}, which saves a search one cache miss for each comparison. */
    private Vector[] vectors = new Vector[1];

    private int size;

    /** Only keeps the JIT from removing the reads of {@link Vector#preload}. */
    @SuppressWarnings("UnusedVariable")
    private int preloaded;

    int size() {
        return size;
    }

    Element get(int index) {
        return elements[index];
    }

    Vector vector(int index) {
        return vectors[index];
    }

    /** Stores the distances to the elements from an index on, as far as both the array and the elements reach. */
    void distances(Vector.Probe query, int from, float[] distances) {
        int count = Math.min(distances.length, size - from);
        int any = 0;
        for (int i = 0; i < count; i++) {
            any |= vectors[from + i].preload();
        }
        preloaded = any;
        query.distancesTo(vectors, from, count, distances);
    }

    List<Element> asList() {
        return Collections.unmodifiableList(Arrays.asList(elements).subList(0, size));
    }

    void add(Element element) {
        if (size == elements.length) {
            elements = Arrays.copyOf(elements, size + size / 2 + 1);
            vectors = Arrays.copyOf(vectors, elements.length);
        }
        place(element, size++);
    }

    /** Removes an element to which no link leads, and updates the links to the element that takes its index. */
    void remove(Element element) {
        Element last = elements[--size];
        if (last != element) {
            for (int layer = 0; layer <= last.level(); layer++) {
                Links links = last.layers[layer];
                for (int i = 0; i < links.size(); i++) {
                    get(links.target(i)).layers[layer].renumber(last.index, element.index);
                }
            }
            place(last, element.index);
        }
        Arrays.fill(elements, size, size + 1, null);
        Arrays.fill(vectors, size, size + 1, null);
    }

    private void place(Element element, int index) {
        element.index = index;
        elements[index] = element;
        vectors[index] = element.vector;
    }
}
