package io.clusterjar.search.index;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.StepBudget;
import io.clusterjar.search.schema.Arguments;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A point, or a polygon with optional holes. Edges are straight lines in the plane of the coordinates, also in a
 * spherical field. A point is stored as one ring of one edge without length.
 */
public final class Shape {
    /** The most points in a shape. */
    static final int MAX_POINTS = 10_000;

    /** How the shape of a document relates to the shape of a query. */
    public enum Relation {
        WITHIN,
        CONTAINS,
        INTERSECTS,
        DISJOINT
    }

    private enum Side {
        INSIDE,
        BOUNDARY,
        OUTSIDE
    }

    private record Point(double x, double y) {}

    private record Edge(Point from, Point to) {
        /** Returns a positive number if a point is on the left of this edge's line, and 0 if it is on the line. */
        double turn(Point p) {
            return (to.x - from.x) * (p.y - from.y) - (to.y - from.y) * (p.x - from.x);
        }

        boolean holds(Point p) {
            return turn(p) == 0
                    && p.x >= Math.min(from.x, to.x)
                    && p.x <= Math.max(from.x, to.x)
                    && p.y >= Math.min(from.y, to.y)
                    && p.y <= Math.max(from.y, to.y);
        }

        boolean crosses(Edge other) {
            return Math.signum(turn(other.from)) * Math.signum(turn(other.to)) < 0
                    && Math.signum(other.turn(from)) * Math.signum(other.turn(to)) < 0;
        }
    }

    private final List<Edge> edges;

    private Shape(List<Edge> edges) {
        this.edges = edges;
    }

    /**
     * Parses {@code POINT(x y)} or {@code POLYGON((x y, ...), ...)}.
     *
     * @throws CommandError if the text is anything else
     */
    public static Shape parse(String wkt) {
        int open = wkt.indexOf('(');
        String kind = open < 0 ? "" : wkt.substring(0, open).strip();
        if (kind.equalsIgnoreCase("POINT")) {
            Point point = parsePoint(inParentheses(wkt.substring(open)));
            return new Shape(List.of(new Edge(point, point)));
        }
        if (!kind.equalsIgnoreCase("POLYGON")) {
            throw invalid("expected POINT or POLYGON");
        }
        if (wkt.chars().filter(c -> c == ',').count() >= MAX_POINTS) {
            throw invalid("a shape is limited to " + MAX_POINTS + " points");
        }
        List<Edge> edges = new ArrayList<>();
        for (String ring : inParentheses(wkt.substring(open)).split("(?<=\\))\\s*+,", -1)) {
            addRing(inParentheses(ring), edges);
        }
        return new Shape(edges);
    }

    private static void addRing(String text, List<Edge> edges) {
        List<Point> points =
                Arrays.stream(text.split(",", -1)).map(Shape::parsePoint).toList();
        if (points.size() < 4 || !points.get(0).equals(points.get(points.size() - 1))) {
            throw invalid("a ring needs at least three corners, and must end with its first point");
        }
        for (int i = 1; i < points.size(); i++) {
            edges.add(new Edge(points.get(i - 1), points.get(i)));
        }
    }

    private static String inParentheses(String text) {
        String stripped = text.strip();
        if (!stripped.startsWith("(") || !stripped.endsWith(")")) {
            throw invalid("expected parentheses");
        }
        return stripped.substring(1, stripped.length() - 1);
    }

    private static Point parsePoint(String text) {
        String[] numbers = text.strip().split("\\s++", 3);
        double x = Arguments.toDouble(numbers[0]);
        double y = numbers.length == 2 ? Arguments.toDouble(numbers[1]) : Double.NaN;
        if (!Double.isFinite(x) || !Double.isFinite(y)) {
            throw invalid("a point needs two numbers");
        }
        return new Point(x + 0.0, y + 0.0);
    }

    private static CommandError invalid(String reason) {
        return new CommandError("Invalid geoshape: " + reason);
    }

    boolean is(Relation relation, Shape other, StepBudget budget) {
        budget.spend(4L * edges.size() * other.edges.size());
        return switch (relation) {
            case WITHIN -> isWithin(other, budget);
            case CONTAINS -> other.isWithin(this, budget);
            case INTERSECTS -> intersects(other);
            case DISJOINT -> !intersects(other);
        };
    }

    private boolean isPoint() {
        return edges.size() == 1;
    }

    private boolean isWithin(Shape other, StepBudget budget) {
        if (isPoint()) {
            return other.sideOf(edges.get(0).from) == (other.isPoint() ? Side.BOUNDARY : Side.INSIDE);
        }
        return !other.isPoint()
                && !crosses(other)
                && !hasOutlineOn(Side.OUTSIDE, other, budget)
                && !other.hasOutlineOn(Side.INSIDE, this, budget)
                && other.sideOf(innerPoint()) != Side.OUTSIDE; // This polygon could fill a hole exactly.
    }

    /** Returns a point inside this polygon, on a horizontal line that passes no corner. */
    private Point innerPoint() {
        double[] levels = edges.stream()
                .mapToDouble(edge -> edge.from.y)
                .sorted()
                .distinct()
                .limit(2)
                .toArray();
        if (levels.length < 2) {
            return edges.get(0).from;
        }
        double y = (levels[0] + levels[1]) / 2;
        double[] crossings = edges.stream()
                .filter(edge -> (edge.from.y > y) != (edge.to.y > y))
                .mapToDouble(
                        edge -> edge.from.x + (y - edge.from.y) * (edge.to.x - edge.from.x) / (edge.to.y - edge.from.y))
                .sorted()
                .toArray();
        return crossings.length < 2 ? edges.get(0).from : new Point((crossings[0] + crossings[1]) / 2, y);
    }

    private boolean intersects(Shape other) {
        return crosses(other)
                || edges.stream().anyMatch(edge -> other.sideOf(edge.from) != Side.OUTSIDE)
                || other.edges.stream().anyMatch(edge -> sideOf(edge.from) != Side.OUTSIDE);
    }

    private boolean crosses(Shape other) {
        return edges.stream().anyMatch(edge -> other.edges.stream().anyMatch(edge::crosses));
    }

    /** Returns true if part of this outline is on a side of a shape that it does not cross. */
    private boolean hasOutlineOn(Side side, Shape other, StepBudget budget) {
        for (Edge edge : edges) {
            // An edge can change sides only at the other shape's corners, so one point between them decides.
            List<Point> stops = new ArrayList<>(List.of(edge.from, edge.to));
            other.edges.stream().map(Edge::from).filter(edge::holds).forEach(stops::add);
            stops.sort((a, b) -> a.x != b.x ? Double.compare(a.x, b.x) : Double.compare(a.y, b.y));
            budget.spend((long) stops.size() * other.edges.size());
            for (int i = 1; i < stops.size(); i++) {
                Point a = stops.get(i - 1);
                Point b = stops.get(i);
                boolean isShared = other.edges.stream().anyMatch(shared -> shared.holds(a) && shared.holds(b));
                if (!isShared && other.sideOf(new Point((a.x + b.x) / 2, (a.y + b.y) / 2)) == side) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Counts the edges that a ray from the point crosses. */
    private Side sideOf(Point point) {
        boolean isInside = false;
        for (Edge edge : edges) {
            if (edge.holds(point)) {
                return Side.BOUNDARY;
            }
            boolean rises = edge.to.y > point.y;
            if (rises != (edge.from.y > point.y) && rises == (edge.turn(point) > 0)) {
                isInside = !isInside;
            }
        }
        return isInside ? Side.INSIDE : Side.OUTSIDE;
    }

    @Override
    public String toString() {
        return edges.toString();
    }
}
