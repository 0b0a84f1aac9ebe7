package io.clusterjar.engine.command.geo;

import io.clusterjar.lua.math.Trigonometry;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The geohash cells that a search scans: the centre cell and those of its eight neighbours that the shape can overlap.
 * Uses the smallest cells of which nine cover the shape. The cell order determines the order of unsorted results.
 */
final class SearchArea {
    private static final double MERCATOR_MAX = 20037726.37;
    private static final int NEAR_POLE = 66;
    private static final int VERY_NEAR_POLE = 80;
    /** East and north offsets of the cells, in search order. */
    private static final int[][] NEIGHBOR_OFFSETS = {
        {0, 0}, {0, 1}, {0, -1}, {1, 0}, {-1, 0}, {1, 1}, {-1, 1}, {1, -1}, {-1, -1}
    };

    private final double west;
    private final double east;
    private final double south;
    private final double north;
    private GeoCell centerCell;

    private SearchArea(GeoPoint center, SearchShape shape) {
        double latitude = center.latitude();
        double latitudeDelta = Sphere.degrees(shape.halfHeightMeters() / Sphere.RADIUS_METERS);
        // The parallel nearer to the pole is shorter, so the same distance spans more degrees there.
        double widest = latitude < 0 ? latitude - latitudeDelta : latitude + latitudeDelta;
        double longitudeDelta = Sphere.degrees(
                shape.halfWidthMeters() / Sphere.RADIUS_METERS / Trigonometry.cos(Sphere.radians(widest)));
        west = center.longitude() - longitudeDelta;
        east = center.longitude() + longitudeDelta;
        south = latitude - latitudeDelta;
        north = latitude + latitudeDelta;
        int step = step(shape.boundingRadiusMeters(), latitude);
        centerCell = GeoCell.of(center, step);
        if (step > 1 && !isCovered()) {
            centerCell = GeoCell.of(center, step - 1);
        }
    }

    static List<GeoCell> cells(GeoPoint center, SearchShape shape) {
        return new SearchArea(center, shape).cells();
    }

    /** Estimates the precision for a radius, like {@code geohashEstimateStepsByRadius}. */
    private static int step(double radiusMeters, double latitude) {
        if (radiusMeters == 0) {
            return GeoCell.MAX_STEP;
        }
        int step = 1;
        for (double range = radiusMeters; range < MERCATOR_MAX; range *= 2) {
            step++;
        }
        step -= 2;
        if (Math.abs(latitude) > NEAR_POLE) {
            step--;
            if (Math.abs(latitude) > VERY_NEAR_POLE) {
                step--;
            }
        }
        return Math.clamp(step, 1, GeoCell.MAX_STEP);
    }

    private boolean isCovered() {
        return centerCell.neighbor(0, 1).north() >= north
                && centerCell.neighbor(0, -1).south() <= south
                && centerCell.neighbor(1, 0).east() >= east
                && centerCell.neighbor(-1, 0).west() <= west;
    }

    private List<GeoCell> cells() {
        List<GeoCell> cells = new ArrayList<>(NEIGHBOR_OFFSETS.length);
        @Nullable GeoCell last = null;
        for (int[] offset : NEIGHBOR_OFFSETS) {
            GeoCell cell = centerCell.neighbor(offset[0], offset[1]);
            if (isOutsideBounds(offset[0], offset[1]) || cell.equals(last)) {
                continue; // With very large cells, neighbours often coincide.
            }
            cells.add(cell);
            last = cells.size() == 1 ? null : cell; // Redis does not compare with the centre cell.
        }
        return cells;
    }

    private boolean isOutsideBounds(int eastward, int northward) {
        return centerCell.step() >= 2
                && ((northward < 0 && centerCell.south() < south)
                        || (northward > 0 && centerCell.north() > north)
                        || (eastward < 0 && centerCell.west() < west)
                        || (eastward > 0 && centerCell.east() > east));
    }
}
