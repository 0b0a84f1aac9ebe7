package io.clusterjar.vectorset;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The elements of a set by {@link Element#index}. They are in the order of insertion, except that the last one fills
 * the gap of a removed one.
 */
final class Elements {
    private final List<Element> elements = new ArrayList<>();

    /** Repeats {@link Element#vector}, which saves a search one cache miss for each comparison. */
    private final List<Vector> vectors = new ArrayList<>();

    int size() {
        return elements.size();
    }

    Element get(int index) {
        return elements.get(index);
    }

    Vector vector(int index) {
        return vectors.get(index);
    }

    List<Element> asList() {
        return Collections.unmodifiableList(elements);
    }

    void add(Element element) {
        element.index = elements.size();
        elements.add(element);
        vectors.add(element.vector);
    }

    /** Removes an element to which no link leads, and updates the links to the element that takes its index. */
    void remove(Element element) {
        Element last = elements.remove(elements.size() - 1);
        vectors.remove(last.index);
        if (last == element) {
            return;
        }
        for (int layer = 0; layer <= last.level(); layer++) {
            Links links = last.layers[layer];
            for (int i = 0; i < links.size(); i++) {
                get(links.target(i)).layers[layer].renumber(last.index, element.index);
            }
        }
        last.index = element.index;
        elements.set(last.index, last);
        vectors.set(last.index, last.vector);
    }
}
