package io.clusterjar.engine.command.geo;

import io.clusterjar.lua.math.Trigonometry;

/** Distances in metres on a spherical Earth. */
public final class Sphere {
    static final double RADIUS_METERS = 6372797.560856;

    private static final double RADIANS_PER_DEGREE = Math.PI / 180.0;

    private Sphere() {}

    /** Returns true if a position has a geohash. The regions around the poles have none. */
    public static boolean isIndexable(double longitude, double latitude) {
        return Math.abs(longitude) <= GeoPoint.MAX_LONGITUDE && Math.abs(latitude) <= GeoPoint.MAX_LATITUDE;
    }

    /** Returns the longitude and the latitude that {@code GEOADD} stores for a position: the centre of its cell. */
    public static double[] round(double longitude, double latitude) {
        long bits =
                GeoCell.of(new GeoPoint(longitude, latitude), GeoCell.MAX_STEP).bits();
        return new double[] {GeoCell.longitude(bits), GeoCell.latitude(bits)};
    }

    static double radians(double degrees) {
        return degrees * RADIANS_PER_DEGREE;
    }

    static double degrees(double radians) {
        return radians / RADIANS_PER_DEGREE;
    }

    /** Returns the great-circle distance. */
    public static double distance(double longitude1, double latitude1, double longitude2, double latitude2) {
        double v = Trigonometry.sin((radians(longitude2) - radians(longitude1)) / 2);
        if (v == 0) {
            return latitudeDistance(latitude1, latitude2);
        }
        double radians1 = radians(latitude1);
        double radians2 = radians(latitude2);
        double u = Trigonometry.sin((radians2 - radians1) / 2);
        double a = u * u + Trigonometry.cos(radians1) * Trigonometry.cos(radians2) * v * v;
        return arc(a);
    }

    /** Returns the distance whose haversine is {@code a}. */
    static double arc(double a) {
        return 2.0 * RADIUS_METERS * Trigonometry.asin(Math.sqrt(a));
    }

    /** Returns the distance along a meridian. */
    static double latitudeDistance(double latitude1, double latitude2) {
        return RADIUS_METERS * Math.abs(radians(latitude2) - radians(latitude1));
    }
}
