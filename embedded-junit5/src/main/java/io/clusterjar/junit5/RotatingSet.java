package io.clusterjar.junit5;

import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * An immutable set whose every iteration starts one element later. Jedis refreshes its slots from the first seed node
 * that answers; with a fixed order it would keep asking a node that has not learned of an election.
 */
final class RotatingSet<E> extends AbstractSet<E> {
    private final List<E> elements;
    private final AtomicInteger iterations = new AtomicInteger();

    RotatingSet(Set<E> elements) {
        this.elements = List.copyOf(elements);
    }

    @Override
    public Iterator<E> iterator() {
        List<E> rotated = new ArrayList<>(elements);
        Collections.rotate(rotated, -iterations.getAndIncrement());
        return Collections.unmodifiableList(rotated).iterator();
    }

    @Override
    public int size() {
        return elements.size();
    }
}
