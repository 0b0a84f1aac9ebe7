package io.clusterjar.engine.command.geo;

import io.clusterjar.lua.math.Trigonometry;

/**
 * Tests points against a search shape and computes their distance from its centre. Terms that depend only on the centre
 * are computed once per search, and cheap tests reject points before the expensive ones run.
 */
final class ShapeFilter {
    /** Relative differences above this are not rounding errors. */
    private static final double EPSILON = 1e-9;

    /** Largest half-angle, in radians, for which the series approximation is used. */
    private static final double SMALL_ANGLE = 0.1;
    /** Safety factor for comparing a series approximation with a limit. */
    private static final double SERIES_MARGIN = 1.001;

    private final double longitude;
    private final double latitude;
    private final double cosine;
    private final double sine;
    private final boolean circle;
    private final double radius;
    private final double radiusLimit;
    private final double halfHeight;
    private final double halfWidth;
    private final double widthLimit;

    ShapeFilter(GeoPoint center, SearchShape shape) {
        longitude = Sphere.radians(center.longitude());
        latitude = Sphere.radians(center.latitude());
        cosine = Trigonometry.cos(latitude);
        sine = Trigonometry.sin(latitude);
        circle = shape.circle();
        radius = shape.width() * shape.unit().meters();
        radiusLimit = haversine(radius);
        halfHeight = shape.height() * shape.unit().meters() / 2;
        halfWidth = shape.width() * shape.unit().meters() / 2;
        widthLimit = haversine(halfWidth);
    }

    /** Returns the haversine of an arc, which is compared instead of the distance. */
    private static double haversine(double meters) {
        double sine = Trigonometry.sin(Math.min(meters / (2 * Sphere.RADIUS_METERS), Math.PI / 2));
        return sine * sine;
    }

    /** Returns the distance to a point, or NaN if it is outside the shape. */
    double distanceMeters(double pointLongitude, double pointLatitude) {
        double otherLongitude = Sphere.radians(pointLongitude);
        double otherLatitude = Sphere.radians(pointLatitude);
        double north = Sphere.RADIUS_METERS * Math.abs(otherLatitude - latitude);
        if (circle ? north > radius * (1 + EPSILON) : north > halfHeight) {
            return Double.NaN;
        }
        if (isClearlyOutside((otherLongitude - longitude) / 2, (otherLatitude - latitude) / 2)) {
            return Double.NaN;
        }
        double v = Trigonometry.sin((otherLongitude - longitude) / 2);
        if (v == 0) {
            return circle && north > radius ? Double.NaN : north;
        }
        double otherCosine = Trigonometry.cos(otherLatitude);
        if (!circle && isOutsideWidth(otherCosine * otherCosine * v * v)) {
            return Double.NaN;
        }
        double u = Trigonometry.sin((otherLatitude - latitude) / 2);
        double a = u * u + cosine * otherCosine * v * v;
        if (circle && a > radiusLimit * (1 + EPSILON)) {
            return Double.NaN;
        }
        double meters = Sphere.arc(a);
        return circle && meters > radius ? Double.NaN : meters;
    }

    /** Rejects a point by series approximation. The arguments are half the longitude and latitude differences. */
    private boolean isClearlyOutside(double east, double north) {
        if (Math.abs(east) > SMALL_ANGLE || Math.abs(north) > SMALL_ANGLE) {
            return false;
        }
        double delta = 2 * north;
        double square = delta * delta;
        double otherCosine =
                cosine * (1 - square * (1.0 / 2 - square * (1.0 / 24))) - sine * delta * (1 - square * (1.0 / 6));
        double v = east * (1 - east * east * (1.0 / 6));
        if (!circle) {
            return otherCosine * otherCosine * v * v > widthLimit * SERIES_MARGIN;
        }
        double u = north * (1 - north * north * (1.0 / 6));
        return u * u + cosine * otherCosine * v * v > radiusLimit * SERIES_MARGIN;
    }

    /** Returns true if a point with this haversine along its parallel is beyond the east or west edge. */
    private boolean isOutsideWidth(double haversine) {
        if (Math.abs(haversine - widthLimit) > widthLimit * EPSILON) {
            return haversine > widthLimit;
        }
        return Sphere.arc(haversine) > halfWidth;
    }
}
