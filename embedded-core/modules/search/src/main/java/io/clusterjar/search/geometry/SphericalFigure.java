package io.clusterjar.search.geometry;

import io.clusterjar.engine.command.StepBudget;
import io.clusterjar.engine.util.Numbers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * A figure on a sphere. A ring divides the sphere in two, and encloses the smaller part whatever its direction.
 *
 * <p>A sphere has no infinity that is outside every polygon. A polygon therefore keeps a reference point whose side it
 * knows from the areas of its rings. Each edge between that point and another changes the side.
 */
final class SphericalFigure extends Figure<Direction, Arc> implements Geometry {
    private static final double HEMISPHERE = 2 * Math.PI;

    /** A ring whose area is this close to a hemisphere has no smaller side. */
    private static final double AREA_TOLERANCE = 1e-8;

    /** The least distance in radians between the reference point and the great circle of any edge. */
    private static final double CLEARANCE = 1e-6;

    /** A candidate is too close to one of 10,000 arbitrary edges once in 100 times. */
    private static final int MAX_REFERENCE_CANDIDATES = 64;

    /** Irrational steps in degrees, which spread the candidates and avoid round coordinates. */
    private static final double LONGITUDE_STEP = 137.50776405003785;

    private static final double LATITUDE_STEP = 41.42135623730951;

    private final Direction reference;
    private final boolean holdsReference;

    private SphericalFigure(List<Arc> edges, Direction reference, boolean holdsReference) {
        super(edges);
        this.reference = reference;
        this.holdsReference = holdsReference;
    }

    static SphericalFigure point(Coordinate coordinate) {
        Direction point = Direction.of(coordinate);
        return new SphericalFigure(List.of(Arc.of(point, point)), point, false);
    }

    static SphericalFigure polygon(List<List<Coordinate>> coordinates) {
        List<List<Arc>> rings = coordinates.stream().map(SphericalFigure::ring).toList();
        List<Arc> edges = rings.stream().flatMap(List::stream).toList();
        Direction reference = referenceFor(edges);
        boolean holdsReference = false;
        for (List<Arc> ring : rings) {
            holdsReference ^= encloses(ring, reference);
        }
        return new SphericalFigure(edges, reference, holdsReference);
    }

    private static List<Arc> ring(List<Coordinate> coordinates) {
        List<Direction> points = coordinates.stream().map(Direction::of).toList();
        for (int i = 1; i < points.size(); i++) {
            if (Arc.areOpposite(points.get(i - 1), points.get(i))) {
                throw Geometry.invalid("the edge from " + format(coordinates.get(i - 1)) + " to "
                        + format(coordinates.get(i)) + " joins opposite points of the globe. Add a point between them");
            }
        }
        List<Direction> corners = withoutSpikes(points);
        List<Arc> ring = new ArrayList<>();
        for (int i = 1; i < corners.size(); i++) {
            ring.add(Arc.of(corners.get(i - 1), corners.get(i)));
        }
        if (ring.isEmpty() || isOnOneCircle(ring)) {
            throw Geometry.invalid("all corners of a ring are on one great circle. An edge takes the shortest way"
                    + " around the globe, so add points to a longer one, or use GEOSHAPE FLAT");
        }
        return ring;
    }

    private static String format(Coordinate point) {
        return "(" + Numbers.formatShortest(point.x()) + " " + Numbers.formatShortest(point.y()) + ")";
    }

    /**
     * Removes repeated points, and edges that the ring follows there and back. Maps draw a polygon around a pole with
     * such a cut along the 180th meridian, which is no boundary on the globe.
     */
    private static List<Direction> withoutSpikes(List<Direction> closedRing) {
        List<Direction> path = new ArrayList<>();
        for (Direction point : closedRing) {
            int size = path.size();
            if (size > 1 && path.get(size - 2).equals(point)) {
                path.remove(size - 1);
            } else if (size == 0 || !path.get(size - 1).equals(point)) {
                path.add(point);
            }
        }
        int first = 0;
        int last = path.size() - 1;
        while (last - first > 2 && path.get(first + 1).equals(path.get(last - 1))) {
            first++;
            last--;
        }
        return path.subList(first, last + 1);
    }

    private static boolean isOnOneCircle(List<Arc> ring) {
        Arc longest = longestOf(ring);
        // The circle of an arc is less exact far from its ends.
        double tolerance = longest.tolerance() * ring.size();
        return ring.stream().allMatch(edge -> Math.abs(longest.pole().dot(edge.from())) <= tolerance);
    }

    private static Arc longestOf(List<Arc> arcs) {
        return Collections.max(arcs, Comparator.comparingDouble(Arc::chord));
    }

    private static Direction referenceFor(List<Arc> edges) {
        for (int i = 1; i <= MAX_REFERENCE_CANDIDATES; i++) {
            Direction candidate =
                    Direction.of(new Coordinate(i * LONGITUDE_STEP, StrictMath.IEEEremainder(i * LATITUDE_STEP, 180)));
            if (edges.stream().allMatch(edge -> Math.abs(edge.pole().dot(candidate)) >= CLEARANCE)) {
                return candidate;
            }
        }
        throw Geometry.invalid("the inside of the polygon cannot be determined. Remove some of its points");
    }

    /** Returns true if a point is in the smaller of the two parts into which a ring divides the sphere. */
    private static boolean encloses(List<Arc> ring, Direction point) {
        // The triangles from the antipode add up to the part that does not hold the point.
        Direction antipode = point.times(-1);
        double area = 0;
        for (Arc edge : ring) {
            area += edge.areaWith(antipode);
        }
        if (Math.abs(Math.abs(area) - HEMISPHERE) < AREA_TOLERANCE) {
            throw Geometry.invalid("a ring divides the globe into equal halves, so it has no inside. Make it smaller");
        }
        return Math.abs(area) > HEMISPHERE;
    }

    @Override
    public boolean isWithin(Geometry other, StepBudget budget) {
        return isWithinFigure((SphericalFigure) other, budget);
    }

    @Override
    public boolean intersects(Geometry other, StepBudget budget) {
        return intersectsFigure((SphericalFigure) other, budget);
    }

    /** Counts the edges that the arc from the point to the reference point crosses. */
    @Override
    Side sideOf(Direction point) {
        if (isPoint()) {
            return edges.getFirst().holds(point) ? Side.BOUNDARY : Side.OUTSIDE;
        }
        Direction path = point.poleTowards(reference);
        boolean isInside = holdsReference;
        for (Arc edge : edges) {
            if (edge.holds(point)) {
                return Side.BOUNDARY;
            }
            // Without a tolerance, a corner on the path is on the same side for both of its edges.
            boolean endsLeft = path.dot(edge.to()) > 0;
            if (endsLeft != (path.dot(edge.from()) > 0)
                    && endsLeft == (edge.pole().dot(point) > 0)
                    && endsLeft != (edge.pole().dot(reference) > 0)) {
                isInside = !isInside;
            }
        }
        return isInside ? Side.INSIDE : Side.OUTSIDE;
    }

    /** Approaches the middle of the longest edge from both sides. */
    @Override
    Direction innerPoint(StepBudget budget) {
        Arc edge = longestOf(edges);
        Direction middle = edge.between(edge.from(), edge.to());
        for (double distance = edge.chord() / 4; distance > Arc.TOLERANCE; distance /= 4) {
            budget.spend(2L * edges.size());
            Direction step = edge.pole().times(distance);
            for (Direction beside : List.of(middle.plus(step), middle.minus(step))) {
                Direction point = beside.normalized();
                if (sideOf(point) == Side.INSIDE) {
                    return point;
                }
            }
        }
        return edge.from();
    }
}
