package io.clusterjar.vectorset;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The neighbours of one element on one layer of the graph. */
final class Links {
    private final List<Element> targets = new ArrayList<>();

    /** Computed on demand. An RDB file stores it, so that saving need not repeat the computation. */
    private @Nullable Neighbor farthest;

    /** Returns the neighbours. The caller must not modify the list. */
    List<Element> targets() {
        return targets;
    }

    int size() {
        return targets.size();
    }

    void add(Element target) {
        targets.add(target);
        farthest = null;
    }

    void remove(Element target) {
        targets.remove(target);
        farthest = null;
    }

    /** Returns the neighbour that is farthest from the owner of these links, or null if there is none. */
    @Nullable
    Neighbor farthest(Space space, Element owner) {
        if (farthest == null) {
            for (Element target : targets) {
                float distance = space.distance(owner.vector, target.vector);
                if (farthest == null || distance > farthest.distance()) {
                    farthest = new Neighbor(target, distance);
                }
            }
        }
        return farthest;
    }

    void restoreFarthest(int position, float distance) {
        farthest = new Neighbor(targets.get(position), distance);
    }
}
