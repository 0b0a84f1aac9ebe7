package io.clusterjar.search.geometry;

import io.clusterjar.engine.command.StepBudget;
import java.util.ArrayList;
import java.util.List;

/** A figure whose edges are straight lines in the plane of the coordinates. */
final class FlatFigure extends Figure<Coordinate, Segment> implements Geometry {

    private FlatFigure(List<Segment> edges) {
        super(edges);
    }

    static FlatFigure of(List<List<Coordinate>> rings) {
        List<Segment> edges = new ArrayList<>();
        for (List<Coordinate> ring : rings) {
            for (int i = 1; i < ring.size(); i++) {
                edges.add(new Segment(ring.get(i - 1), ring.get(i)));
            }
        }
        return new FlatFigure(edges);
    }

    @Override
    public boolean isWithin(Geometry other, StepBudget budget) {
        return isWithinFigure((FlatFigure) other, budget);
    }

    @Override
    public boolean intersects(Geometry other, StepBudget budget) {
        return intersectsFigure((FlatFigure) other, budget);
    }

    /** Counts the edges that a ray from the point crosses. */
    @Override
    Side sideOf(Coordinate point) {
        boolean isInside = false;
        for (Segment edge : edges) {
            if (edge.holds(point)) {
                return Side.BOUNDARY;
            }
            boolean rises = edge.to().y() > point.y();
            if (rises != (edge.from().y() > point.y()) && rises == (edge.turn(point) > 0)) {
                isInside = !isInside;
            }
        }
        return isInside ? Side.INSIDE : Side.OUTSIDE;
    }

    /** Searches a horizontal line that passes no corner. */
    @Override
    Coordinate innerPoint(StepBudget budget) {
        double[] levels = edges.stream()
                .mapToDouble(edge -> edge.from().y())
                .sorted()
                .distinct()
                .limit(2)
                .toArray();
        if (levels.length < 2) {
            return edges.getFirst().from();
        }
        double y = (levels[0] + levels[1]) / 2;
        double[] crossings = edges.stream()
                .filter(edge -> (edge.from().y() > y) != (edge.to().y() > y))
                .mapToDouble(edge -> edge.xAt(y))
                .sorted()
                .toArray();
        return crossings.length < 2 ? edges.getFirst().from() : new Coordinate((crossings[0] + crossings[1]) / 2, y);
    }
}
