package io.clusterjar.engine.command.geo;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.lua.math.Trigonometry;
import java.util.ArrayList;
import java.util.List;

/** The shape of {@code BYPOLYGON}. Its edges are straight lines in the plane of longitude and latitude. */
record Polygon(List<GeoPoint> vertices) {
    private static final int MIN_VERTICES = 3;

    /** Parses {@code count longitude latitude ...}. */
    static Polygon parse(Args args, int argIndex) {
        long count = NumericArgs.parseLong(
                args, argIndex, Integer.MIN_VALUE, Integer.MAX_VALUE, "ERR invalid number of vertices");
        if (count < MIN_VERTICES || 2 * count > args.count() - argIndex - 1) {
            throw new CommandError("ERR GEOSEARCH BYPOLYGON must have at least 3 vertices");
        }
        List<GeoPoint> vertices = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            vertices.add(GeoPoint.parse(args, argIndex + 1 + 2 * i));
        }
        return new Polygon(vertices);
    }

    /** Returns the mean of the vertices on the sphere, from which distances are measured. */
    GeoPoint center() {
        double x = 0;
        double y = 0;
        double z = 0;
        for (GeoPoint vertex : vertices) {
            double longitude = Sphere.radians(vertex.longitude());
            double latitude = Sphere.radians(vertex.latitude());
            x += Trigonometry.cos(latitude) * Trigonometry.cos(longitude);
            y += Trigonometry.cos(latitude) * Trigonometry.sin(longitude);
            z += Trigonometry.sin(latitude);
        }
        return new GeoPoint(
                Sphere.degrees(StrictMath.atan2(y, x)), Sphere.degrees(StrictMath.atan2(z, Math.sqrt(x * x + y * y))));
    }

    /** Returns the cell of a corner of the bounding box. Every point of the box has a score between the two corners. */
    GeoCell corner(boolean northEast) {
        double longitude = vertices.getFirst().longitude();
        double latitude = vertices.getFirst().latitude();
        for (GeoPoint vertex : vertices) {
            longitude = northEast ? Math.max(longitude, vertex.longitude()) : Math.min(longitude, vertex.longitude());
            latitude = northEast ? Math.max(latitude, vertex.latitude()) : Math.min(latitude, vertex.latitude());
        }
        return GeoCell.of(new GeoPoint(longitude, latitude), GeoCell.MAX_STEP);
    }

    /** Returns true if a ray from the point to the east crosses an odd number of edges. */
    boolean contains(double longitude, double latitude) {
        boolean inside = false;
        GeoPoint previous = vertices.getLast();
        for (GeoPoint vertex : vertices) {
            if ((vertex.latitude() > latitude) != (previous.latitude() > latitude)) {
                double share = (latitude - vertex.latitude()) / (previous.latitude() - vertex.latitude());
                inside ^= longitude < vertex.longitude() + share * (previous.longitude() - vertex.longitude());
            }
            previous = vertex;
        }
        return inside;
    }
}
