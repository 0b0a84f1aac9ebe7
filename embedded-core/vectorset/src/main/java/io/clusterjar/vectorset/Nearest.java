package io.clusterjar.vectorset;

import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/** Keeps the nearest of the neighbours that it is offered. */
final class Nearest {
    private final int count;
    private final PriorityQueue<Neighbor> farthestFirst = new PriorityQueue<>(Comparator.reverseOrder());

    Nearest(int count) {
        this.count = count;
    }

    /** Returns true if enough nearer neighbours are known. */
    boolean excludes(Neighbor neighbor) {
        return farthestFirst.size() == count && neighbor.compareTo(farthestFirst.element()) > 0;
    }

    /** Returns true if the neighbour is kept. */
    boolean offer(Neighbor neighbor) {
        if (excludes(neighbor)) {
            return false;
        }
        if (farthestFirst.size() == count) {
            farthestFirst.remove();
        }
        return farthestFirst.add(neighbor);
    }

    List<Neighbor> sorted() {
        return farthestFirst.stream().sorted().toList();
    }
}
