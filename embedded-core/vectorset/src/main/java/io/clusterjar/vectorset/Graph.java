package io.clusterjar.vectorset;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The hierarchical navigable small world graph (HNSW) of a set. Searches are exact and do not use it. It exists for
 * {@code VLINKS}, and because Redis searches a set from an RDB file only along the links in that file.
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

    /** The element with the highest level, and the first name among those. */
    private @Nullable Element entry;

    Graph(Space space, int linksPerLayer) {
        this.space = space;
        this.linksPerLayer = linksPerLayer;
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
        Element start = entry;
        for (int layer = maxLevel(); start != null && layer >= 0; layer--) {
            boolean linked = layer <= element.level();
            List<Neighbor> nearest = search(element.vector, start, layer, linked ? Math.max(effort, chosenLinks()) : 1);
            if (linked) {
                for (Neighbor neighbor : choose(nearest)) {
                    connect(element, neighbor, layer);
                }
            }
            start = nearest.get(0).element();
        }
        adopt(element);
    }

    /** Returns up to {@code count} elements near the vector, from the nearest. */
    private List<Neighbor> search(Vector vector, Element start, int layer, int count) {
        int maxVisits = Math.min(MAX_VISITS, MAX_SEARCH_BYTES / space.vectorBytes());
        Set<Element> visited = new HashSet<>(List.of(start));
        Neighbor first = new Neighbor(start, space.distance(vector, start.vector));
        PriorityQueue<Neighbor> open = new PriorityQueue<>(List.of(first));
        Nearest nearest = new Nearest(count);
        nearest.offer(first);
        while (!open.isEmpty() && !nearest.excludes(open.element())) {
            for (Element target : open.remove().element().layers[layer].targets()) {
                if (visited.size() < maxVisits && visited.add(target)) {
                    Neighbor neighbor = new Neighbor(target, space.distance(vector, target.vector));
                    if (nearest.offer(neighbor)) {
                        open.add(neighbor);
                    }
                }
            }
        }
        return nearest.sorted();
    }

    /** Prefers candidates in different directions: those that are nearer to the new element than to a chosen one. */
    private List<Neighbor> choose(List<Neighbor> candidates) {
        List<Neighbor> chosen = new ArrayList<>();
        List<Neighbor> rest = new ArrayList<>();
        int comparisons = MAX_SEARCH_BYTES / space.vectorBytes();
        for (int i = 0; i < candidates.size() && chosen.size() < chosenLinks(); i++) {
            Neighbor candidate = candidates.get(i);
            boolean diverse = true;
            for (int j = 0; diverse && j < chosen.size(); j++) {
                diverse = comparisons-- > 0
                        && space.distance(
                                        candidate.element().vector,
                                        chosen.get(j).element().vector)
                                >= candidate.distance();
            }
            (diverse ? chosen : rest).add(candidate);
        }
        chosen.addAll(rest.subList(0, Math.min(rest.size(), chosenLinks() - chosen.size())));
        return chosen;
    }

    /** Links a new element to a neighbour. A full neighbour drops its farthest link, but keeps a path to that element. */
    private void connect(Element element, Neighbor neighbor, int layer) {
        Element target = neighbor.element();
        Links own = element.layers[layer];
        Links theirs = target.layers[layer];
        if (own.size() >= capacity(layer) || own.targets().contains(target)) {
            return;
        }
        Neighbor farthest = theirs.size() < capacity(layer) ? null : theirs.farthest(space, target);
        if (farthest != null) {
            if (own.size() + 2 > capacity(layer) || (own.size() > 1 && farthest.distance() <= neighbor.distance())) {
                return;
            }
            Element dropped = farthest.element();
            theirs.remove(dropped);
            dropped.layers[layer].remove(target);
            if (!own.targets().contains(dropped)
                    && Collections.disjoint(new HashSet<>(theirs.targets()), dropped.layers[layer].targets())) {
                link(element, dropped, layer);
            }
        }
        link(element, target, layer);
    }

    private static void link(Element a, Element b, int layer) {
        a.layers[layer].add(b);
        b.layers[layer].add(a);
    }

    /** Unlinks an element, and links its neighbours to each other. */
    void remove(Element element, List<Element> remaining) {
        for (int layer = 0; layer <= element.level(); layer++) {
            List<Element> orphans = element.layers[layer].targets();
            for (Element orphan : orphans) {
                orphan.layers[layer].remove(element);
            }
            int window = Math.max(
                    1, Math.min(MAX_CHOSEN_LINKS, MAX_SEARCH_BYTES / space.vectorBytes() / (orphans.size() + 1)));
            for (int i = 1; i < orphans.size(); i++) {
                reconnect(orphans.get(i), orphans.subList(Math.max(0, i - window), i), layer);
            }
        }
        if (element == entry) {
            entry = null;
            remaining.forEach(this::adopt);
        }
    }

    /** Links an element to the nearest candidate. Only a link that may be the sole path can exceed the capacity. */
    private void reconnect(Element orphan, List<Element> candidates, int layer) {
        Set<Element> linked = new HashSet<>(orphan.layers[layer].targets());
        int limit = Collections.disjoint(linked, candidates) ? 2 * capacity(layer) : capacity(layer) / 2;
        if (linked.size() >= limit) {
            return;
        }
        candidates.stream()
                .filter(candidate -> !linked.contains(candidate)
                        && candidate.layers[layer].size() < Math.max(limit, capacity(layer)))
                .map(candidate -> new Neighbor(candidate, space.distance(orphan.vector, candidate.vector)))
                .min(Comparator.naturalOrder())
                .ifPresent(nearest -> link(orphan, nearest.element(), layer));
    }
}
