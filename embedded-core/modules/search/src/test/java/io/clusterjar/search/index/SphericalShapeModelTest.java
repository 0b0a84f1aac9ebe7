package io.clusterjar.search.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.search.index.Shape.Relation;
import io.clusterjar.testing.Tier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares random spherical shapes with models that use no vectors and count no crossings. */
class SphericalShapeModelTest {
    private static final int ROUNDS = Tier.select(400, 4000);
    private static final int GRID = 6;

    private final Random random = new Random(1);

    /** Polar coordinates around a place on the globe, in radians. */
    private record Chart(double longitude, double latitude, double rotation) {
        String place(double bearing, double distance) {
            double north = Math.sin(distance) * Math.cos(bearing + rotation);
            double east = Math.sin(distance) * Math.sin(bearing + rotation);
            double outward = Math.cos(distance) * Math.cos(latitude) - north * Math.sin(latitude);
            double up = Math.cos(distance) * Math.sin(latitude) + north * Math.cos(latitude);
            return Math.toDegrees(longitude + Math.atan2(east, outward)) + " "
                    + Math.toDegrees(Math.atan2(up, Math.hypot(east, outward)));
        }

        /** Projects a grid from the centre of the globe, which turns its straight lines into great circles. */
        String gridPlace(int x, int y, double scale) {
            double dx = x - GRID / 2.0;
            double dy = y - GRID / 2.0;
            return place(Math.atan2(dx, dy), Math.atan(scale * Math.hypot(dx, dy)));
        }
    }

    /** A rectangle of the grid with an optional hole, or a point. */
    private record Box(
            int left,
            int bottom,
            int right,
            int top,
            @Nullable Box hole) {
        boolean covers(double x, double y) {
            return x >= left && x <= right && y >= bottom && y <= top && (hole == null || !hole.surrounds(x, y));
        }

        boolean surrounds(double x, double y) {
            return x > left && x < right && y > bottom && y < top && (hole == null || !hole.covers(x, y));
        }

        boolean isPoint() {
            return left == right;
        }
    }

    @Test
    @Tag("slow")
    void shouldAgreeWithSetsOfGridPointsWhenBoxesShareEdgesAndCorners() {
        int withinCount = 0;
        for (int round = 0; round < ROUNDS; round++) {
            Chart chart = randomChart();
            double scale = Math.pow(10, 0.5 - 7 * random.nextDouble());
            Box a = randomBox();
            Box b = a.hole != null && random.nextInt(4) == 0 ? a.hole : randomBox();
            String first = wkt(a, chart, scale);
            String second = wkt(b, chart, scale);
            boolean intersects = false;
            for (int i = 0; i <= 2 * GRID; i++) {
                for (int j = 0; j <= 2 * GRID; j++) {
                    intersects |= a.covers(i / 2.0, j / 2.0) && b.covers(i / 2.0, j / 2.0);
                }
            }

            assertRelation(first, Relation.WITHIN, second, isWithin(a, b));
            assertRelation(first, Relation.CONTAINS, second, isWithin(b, a));
            assertRelation(first, Relation.INTERSECTS, second, intersects);
            assertRelation(second, Relation.DISJOINT, first, !intersects);
            withinCount += isWithin(a, b) ? 1 : 0;
        }
        assertThat(withinCount).isGreaterThan(ROUNDS / 50);
    }

    @Test
    void shouldAgreeWithTrigonometryWhenStarReachesBeyondHemisphere() {
        for (int round = 0; round < ROUNDS; round++) {
            Chart chart = randomChart();
            int corners = 2 * (3 + random.nextInt(6));
            double sector = 2 * Math.PI / corners;
            double[] radii = new double[corners];
            List<String> ring = new ArrayList<>();
            for (int i = 0; i < corners; i++) {
                // Every other corner is near the centre, so the star is smaller than a hemisphere.
                radii[i] = 0.05 + random.nextDouble() * (i % 2 == 0 ? 2.4 : 0.4);
                ring.add(chart.place(i * sector, radii[i]));
            }
            int edge = random.nextInt(corners);
            double angle = random.nextDouble() * sector;
            double distance = random.nextDouble() * Math.PI;
            // Along a great circle, the cotangent of the distance from the centre is a sine wave of the bearing.
            double cotangent = (Math.sin(sector - angle) / Math.tan(radii[edge])
                            + Math.sin(angle) / Math.tan(radii[(edge + 1) % corners]))
                    / Math.sin(sector);

            assertRelation(
                    "POINT(" + chart.place(edge * sector + angle, distance) + ")",
                    Relation.WITHIN,
                    "POLYGON(" + closed(ring) + ")",
                    distance < Math.atan2(1, cotangent));
        }
    }

    private static boolean isWithin(Box a, Box b) {
        if (a.isPoint()) {
            return b.isPoint() ? a.equals(b) : b.surrounds(a.left, a.bottom);
        }
        for (int x = 0; x < GRID; x++) {
            for (int y = 0; y < GRID; y++) {
                if (a.covers(x + 0.5, y + 0.5) && !b.covers(x + 0.5, y + 0.5)) {
                    return false;
                }
            }
        }
        return true;
    }

    private static void assertRelation(String a, Relation relation, String b, boolean expected) {
        assertThat(Shape.parse(a, false).is(relation, Shape.parse(b, false), Timeouts.budget(0)))
                .as("%s %s %s", a, relation, b)
                .isEqualTo(expected);
    }

    /** Prefers the poles and the 180th meridian. */
    private Chart randomChart() {
        double longitude = random.nextInt(3) == 0 ? Math.PI : random.nextDouble(-Math.PI, Math.PI);
        double latitude = random.nextInt(3) == 0 ? random.nextInt(-1, 2) * Math.PI / 2 : random.nextDouble(-1.5, 1.5);
        return new Chart(longitude, latitude, random.nextBoolean() ? 0 : random.nextDouble(Math.PI));
    }

    private Box randomBox() {
        int left = random.nextInt(GRID / 2 + 1);
        int bottom = random.nextInt(GRID / 2 + 1);
        if (random.nextInt(4) == 0) {
            return new Box(left, bottom, left, bottom, null);
        }
        int right = random.nextInt(left + 1, GRID + 1);
        int top = random.nextInt(bottom + 1, GRID + 1);
        boolean hasHole = right - left > 2 && top - bottom > 2 && random.nextBoolean();
        Box hole = hasHole ? new Box(left + 1, bottom + 1, right - 1, top - 1, null) : null;
        return new Box(left, bottom, right, top, hole);
    }

    private String wkt(Box box, Chart chart, double scale) {
        if (box.isPoint()) {
            return "POINT(" + chart.gridPlace(box.left, box.bottom, scale) + ")";
        }
        return (box.hole == null ? List.of(box) : List.of(box, box.hole))
                .stream()
                        .map(ring -> closed(List.of(
                                chart.gridPlace(ring.left, ring.bottom, scale),
                                chart.gridPlace(ring.right, ring.bottom, scale),
                                chart.gridPlace(ring.right, ring.top, scale),
                                chart.gridPlace(ring.left, ring.top, scale))))
                        .collect(Collectors.joining(",", "POLYGON(", ")"));
    }

    /** Writes a ring from a random corner and in a random direction. */
    private String closed(List<String> corners) {
        List<String> ring = new ArrayList<>(corners);
        Collections.rotate(ring, random.nextInt(ring.size()));
        if (random.nextBoolean()) {
            Collections.reverse(ring);
        }
        return "(" + String.join(",", ring) + "," + ring.get(0) + ")";
    }
}
