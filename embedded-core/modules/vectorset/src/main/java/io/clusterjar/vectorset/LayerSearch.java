package io.clusterjar.vectorset;

import java.util.List;
import java.util.function.IntPredicate;

/**
 * One best-first search on one layer of a {@link Graph}. It <em>visits</em> an element by computing its distance, and
 * <em>expands</em> it by visiting its neighbours. It ends when the results are nearer than every unexpanded element.
 */
final class LayerSearch {
    static final IntPredicate ANY = _ -> true;

    private final Elements elements;
    private final Marks visited;
    private final Vector.Probe probe;
    private final IntPredicate filter;
    private final Nearest nearest;
    private final LongHeap unexpanded = new LongHeap();

    /** The unvisited neighbours of the element that is being expanded. */
    private int[] batch = {};

    /** Uses the values that {@link #preload} reads, so that the JIT keeps the reads. */
    @SuppressWarnings("UnusedVariable")
    private int preloaded;

    /**
     * Prepares a search for {@code count} elements.
     *
     * @param visited a set that the search overwrites
     * @param filter selects the results by index. The search also passes through other elements.
     */
    LayerSearch(Elements elements, Marks visited, Vector.Probe probe, int count, IntPredicate filter) {
        this.elements = elements;
        this.visited = visited;
        this.probe = probe;
        this.filter = filter;
        nearest = new Nearest(count);
        visited.clear(elements.size());
    }

    /** Follows links from an element, and returns false if a limit ended the search. */
    boolean run(Element start, int layer, int maxVisits, long maxExpansions) {
        visited.add(start.index);
        visit(start.index);
        int visitsLeft = maxVisits - 1;
        for (long expansions = 0; unexpanded.size() > 0 && !nearest.excludes(unexpanded.head()); expansions++) {
            if (visitsLeft == 0 || expansions == maxExpansions) {
                return false;
            }
            Element element = elements.get(Neighbor.indexOf(unexpanded.removeHead()));
            visitsLeft -= expand(element.layers[layer], visitsLeft);
        }
        return true;
    }

    /** Returns the number of visits. */
    private int expand(Links links, int maxVisits) {
        if (batch.length < links.size()) {
            batch = new int[links.size()];
        }
        int visits = Math.min(visited.addTargets(links, batch), maxVisits);
        preload(visits);
        for (int i = 0; i < visits; i++) {
            visit(batch[i]);
        }
        return visits;
    }

    /** Reads the objects and then the components of the batch in short loops, in which the cache misses overlap. */
    private void preload(int count) {
        int any = 0;
        for (int i = 0; i < count; i++) {
            any |= Float.floatToRawIntBits(elements.vector(batch[i]).range);
        }
        for (int i = 0; i < count; i++) {
            any |= elements.vector(batch[i]).preload();
        }
        preloaded = any;
    }

    private void visit(int index) {
        long rank = Neighbor.rank(index, probe.distanceTo(elements.vector(index)));
        if (!nearest.excludes(rank)) {
            unexpanded.add(rank);
            if (filter.test(index)) {
                nearest.add(rank);
            }
        }
    }

    /** Visits the elements that no link has led to, if results are missing. Removals can split a graph. */
    void completeFromUnreached() {
        if (!nearest.isFull()) {
            for (int index = 0; index < elements.size(); index++) {
                if (visited.add(index)) {
                    visit(index);
                }
            }
        }
    }

    /** Returns the results from the nearest. */
    List<Neighbor> results() {
        return nearest.sorted(elements);
    }
}
