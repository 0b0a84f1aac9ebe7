package io.clusterjar.vectorset;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The hierarchical navigable small world graph (HNSW) of a set. It serves {@code VLINKS} and {@code VSIM}.
 * Searches share {@link Marks}, so they run on the node's thread.
 *
 * <p>Every link has a reverse link. Every change depends only on what an RDB file stores, so replicas build the same
 * graph.
 */
final class Graph {
    static final int MAX_LEVEL = 16;

    /** The most links that an insertion chooses on a layer, and the most candidates for replacing a lost link. */
    private static final int MAX_CHOSEN_LINKS = 64;

    /** The most vector bytes that the search of an insertion compares on one layer. */
    private static final int MAX_SEARCH_BYTES = 1 << 25;

    /** The most elements that the search of an insertion visits on one layer. */
    private static final int MAX_VISITS = 10_000;

    private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

    private final Space space;
    private final int linksPerLayer;
    private final Elements elements;
    private final Marks marks = new Marks();

    /** The element with the highest level, and the first name among those. */
    private @Nullable Element entry;

    Graph(Space space, int linksPerLayer, Elements elements) {
        this.space = space;
        this.linksPerLayer = linksPerLayer;
        this.elements = elements;
    }

    /** Derives a level from a name. Each layer has a quarter of the elements of the layer below. */
    static int levelOf(String name) {
        long hash = (name.hashCode() + 1L) * GOLDEN_RATIO;
        hash = (hash ^ (hash >>> Integer.SIZE)) * GOLDEN_RATIO;
        return Math.min(Long.numberOfLeadingZeros(hash) / 2, MAX_LEVEL);
    }

    /** Returns the value of the option {@code M}. */
    int linksPerLayer() {
        return linksPerLayer;
    }

    int maxLevel() {
        return entry == null ? 0 : entry.level();
    }

    /** Returns the number of links from which an element must drop one to accept another. */
    int capacity(int layer) {
        return layer == 0 ? 2 * linksPerLayer : linksPerLayer;
    }

    int chosenLinks() {
        return Math.min(linksPerLayer, MAX_CHOSEN_LINKS);
    }

    /** Registers an element that already has its links. */
    void adopt(Element element) {
        if (entry == null
                || element.level() > entry.level()
                || (element.level() == entry.level() && element.name.compareTo(entry.name) < 0)) {
            entry = element;
        }
    }

    /** Links a new element to the best of its {@code effort} nearest elements. */
    void insert(Element element, int effort) {
        Vector.Probe probe = element.vector.probe();
        Element start = entry;
        for (int layer = maxLevel(); start != null && layer >= 0; layer--) {
            boolean linked = layer <= element.level();
            List<Neighbor> nearest = searchLayer(probe, start, layer, linked ? Math.max(effort, chosenLinks()) : 1);
            if (linked) {
                for (Neighbor neighbor : choose(nearest)) {
                    connect(element, neighbor, layer);
                }
            }
            start = nearest.getFirst().element();
        }
        adopt(element);
    }

    /**
     * Returns up to {@code count} elements near a vector, from the nearest. There are fewer only if the set has no more
     * that pass the filter, or if the search reaches {@code maxExpansions} on the bottom layer.
     */
    List<Neighbor> search(Vector.Probe probe, int count, IntPredicate filter, long maxExpansions) {
        Element start = entry;
        if (start == null) {
            return List.of();
        }
        for (int layer = maxLevel(); layer > 0; layer--) {
            start = searchLayer(probe, start, layer, 1).getFirst().element();
        }
        LayerSearch search = new LayerSearch(elements, marks, probe, count, filter);
        if (search.run(start, 0, Integer.MAX_VALUE, maxExpansions)) {
            search.completeFromUnreached();
        }
        return search.results();
    }

    private List<Neighbor> searchLayer(Vector.Probe probe, Element start, int layer, int count) {
        LayerSearch search = new LayerSearch(elements, marks, probe, count, LayerSearch.ANY);
        search.run(start, layer, Math.min(MAX_VISITS, MAX_SEARCH_BYTES / space.vectorBytes()), Long.MAX_VALUE);
        return search.results();
    }

    /** Prefers candidates in different directions: those that are nearer to the new element than to a chosen one. */
    private List<Neighbor> choose(List<Neighbor> candidates) {
        List<Neighbor> chosen = new ArrayList<>();
        List<Vector.Probe> probes = new ArrayList<>();
        List<Neighbor> rest = new ArrayList<>();
        int comparisons = MAX_SEARCH_BYTES / space.vectorBytes();
        for (int i = 0; i < candidates.size() && chosen.size() < chosenLinks(); i++) {
            Neighbor candidate = candidates.get(i);
            Vector vector = elements.vector(candidate.element().index);
            boolean diverse = true;
            for (int j = 0; diverse && j < probes.size(); j++) {
                diverse = comparisons-- > 0 && probes.get(j).distanceTo(vector) >= candidate.distance();
            }
            if (diverse) {
                chosen.add(candidate);
                probes.add(vector.probe());
            } else {
                rest.add(candidate);
            }
        }
        chosen.addAll(rest.subList(0, Math.min(rest.size(), chosenLinks() - chosen.size())));
        return chosen;
    }

    /** Links a new element to a neighbour. A full neighbour drops its farthest link, but keeps a path to its end. */
    private void connect(Element element, Neighbor neighbor, int layer) {
        Element target = neighbor.element();
        Links own = element.layers[layer];
        Links theirs = target.layers[layer];
        if (own.size() >= capacity(layer) || own.contains(target)) {
            return;
        }
        Neighbor farthest = theirs.size() < capacity(layer) ? null : farthest(target, layer);
        if (farthest != null) {
            if (own.size() + 2 > capacity(layer) || (own.size() > 1 && farthest.distance() <= neighbor.distance())) {
                return;
            }
            Element dropped = farthest.element();
            theirs.remove(dropped);
            dropped.layers[layer].remove(target);
            if (!own.contains(dropped) && !shareTarget(theirs, dropped.layers[layer])) {
                link(element, new Neighbor(dropped, Links.UNKNOWN_DISTANCE), layer);
            }
        }
        link(element, neighbor, layer);
    }

    /** Returns the farthest neighbour of an element on a layer, or null if it has none. */
    @Nullable
    Neighbor farthest(Element element, int layer) {
        return element.layers[layer].farthest(element, elements);
    }

    private boolean shareTarget(Links a, Links b) {
        markTargets(a);
        for (int i = 0; i < b.size(); i++) {
            if (marks.contains(b.target(i))) {
                return true;
            }
        }
        return false;
    }

    private void markTargets(Links links) {
        marks.clear(elements.size());
        for (int i = 0; i < links.size(); i++) {
            marks.add(links.target(i));
        }
    }

    private static void link(Element element, Neighbor neighbor, int layer) {
        element.layers[layer].add(neighbor.element().index, neighbor.distance());
        neighbor.element().layers[layer].add(element.index, neighbor.distance());
    }

    /** Returns the neighbours of an element on a layer. */
    List<Element> neighbors(Element element, int layer) {
        Links links = element.layers[layer];
        List<Element> neighbors = new ArrayList<>(links.size());
        for (int i = 0; i < links.size(); i++) {
            neighbors.add(elements.get(links.target(i)));
        }
        return neighbors;
    }

    /** Removes an element from the {@link Elements}, and links its neighbours to each other. */
    void remove(Element element) {
        for (int layer = 0; layer <= element.level(); layer++) {
            List<Element> orphans = neighbors(element, layer);
            for (Element orphan : orphans) {
                orphan.layers[layer].remove(element);
            }
            int window = Math.max(
                    1, Math.min(MAX_CHOSEN_LINKS, MAX_SEARCH_BYTES / space.vectorBytes() / (orphans.size() + 1)));
            for (int i = 1; i < orphans.size(); i++) {
                reconnect(orphans.get(i), orphans.subList(Math.max(0, i - window), i), layer);
            }
        }
        elements.remove(element);
        if (element == entry) {
            entry = null;
            elements.asList().forEach(this::adopt);
        }
    }

    /** Links an element to the nearest candidate. Only a link that may be the sole path can exceed the capacity. */
    private void reconnect(Element orphan, List<Element> candidates, int layer) {
        Links links = orphan.layers[layer];
        markTargets(links);
        boolean hasPath = candidates.stream().anyMatch(candidate -> marks.contains(candidate.index));
        int limit = hasPath ? capacity(layer) / 2 : 2 * capacity(layer);
        if (links.size() >= limit) {
            return;
        }
        Vector.Probe probe = orphan.vector.probe();
        candidates.stream()
                .filter(candidate -> !marks.contains(candidate.index)
                        && candidate.layers[layer].size() < Math.max(limit, capacity(layer)))
                .mapToLong(candidate -> Neighbor.rank(candidate.index, probe.distanceTo(candidate.vector)))
                .min()
                .ifPresent(nearest -> link(orphan, Neighbor.of(nearest, elements), layer));
    }
}
