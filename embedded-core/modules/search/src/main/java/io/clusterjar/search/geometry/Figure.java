package io.clusterjar.search.geometry;

import io.clusterjar.engine.command.StepBudget;
import java.util.ArrayList;
import java.util.List;

/**
 * A point, or a polygon with optional holes. A point is stored as one edge without length. Immutable.
 *
 * @param <P> the points of the surface
 * @param <E> the edges of the surface
 */
abstract sealed class Figure<P, E extends Edge<P, E>> permits FlatFigure, SphericalFigure {
    private static final long STEPS_PER_PAIR_OF_EDGES = 4;

    /** The edges of all rings. */
    final List<E> edges;

    Figure(List<E> edges) {
        this.edges = List.copyOf(edges);
    }

    abstract Side sideOf(P point);

    /** Returns a point inside this polygon, or a corner if it has no area. */
    abstract P innerPoint(StepBudget budget);

    final boolean isWithinFigure(Figure<P, E> other, StepBudget budget) {
        budget.spend(STEPS_PER_PAIR_OF_EDGES * edges.size() * other.edges.size());
        if (isPoint()) {
            return other.sideOf(edges.getFirst().from()) == (other.isPoint() ? Side.BOUNDARY : Side.INSIDE);
        }
        return !other.isPoint()
                && !crosses(other)
                && !hasOutlineOn(Side.OUTSIDE, other, budget)
                && !other.hasOutlineOn(Side.INSIDE, this, budget)
                && other.sideOf(innerPoint(budget)) != Side.OUTSIDE; // This polygon could fill a hole exactly.
    }

    final boolean intersectsFigure(Figure<P, E> other, StepBudget budget) {
        budget.spend(STEPS_PER_PAIR_OF_EDGES * edges.size() * other.edges.size());
        return crosses(other)
                || edges.stream().anyMatch(edge -> other.sideOf(edge.from()) != Side.OUTSIDE)
                || other.edges.stream().anyMatch(edge -> sideOf(edge.from()) != Side.OUTSIDE);
    }

    final boolean isPoint() {
        return edges.size() == 1;
    }

    private boolean crosses(Figure<P, E> other) {
        return edges.stream().anyMatch(edge -> other.edges.stream().anyMatch(edge::crosses));
    }

    /** Returns true if part of this outline is on a side of a figure that it does not cross. */
    private boolean hasOutlineOn(Side side, Figure<P, E> other, StepBudget budget) {
        for (E edge : edges) {
            // An edge can change sides only at the other figure's corners, so one point between them decides.
            List<P> stops = new ArrayList<>(List.of(edge.from(), edge.to()));
            other.edges.stream().map(Edge::from).filter(edge::holds).forEach(stops::add);
            stops.sort(edge::compare);
            budget.spend((long) stops.size() * other.edges.size());
            for (int i = 1; i < stops.size(); i++) {
                P a = stops.get(i - 1);
                P b = stops.get(i);
                boolean isShared = other.edges.stream().anyMatch(shared -> shared.holds(a) && shared.holds(b));
                if (!isShared && other.sideOf(edge.between(a, b)) == side) {
                    return true;
                }
            }
        }
        return false;
    }

    @Override
    public final String toString() {
        return edges.toString();
    }
}
