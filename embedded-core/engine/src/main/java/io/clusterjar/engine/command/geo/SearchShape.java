package io.clusterjar.engine.command.geo;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.protocol.Args;

/**
 * The circle or box of a search, without its centre. Dimensions are in {@code unit}. For a circle, {@code width} and
 * {@code height} both hold the radius.
 */
record SearchShape(boolean circle, double width, double height, GeoUnit unit) {
    /** Parses {@code radius unit}. */
    static SearchShape parseCircle(Args args, int argIndex) {
        double radius = NumericArgs.parseDouble(args, argIndex, "ERR need numeric radius");
        if (radius < 0) {
            throw new CommandError("ERR radius cannot be negative");
        }
        return new SearchShape(true, radius, radius, GeoUnit.parse(args, argIndex + 1));
    }

    /** Parses {@code width height unit}. */
    static SearchShape parseBox(Args args, int argIndex) {
        double width = NumericArgs.parseDouble(args, argIndex, "ERR need numeric width");
        double height = NumericArgs.parseDouble(args, argIndex + 1, "ERR need numeric height");
        if (height < 0 || width < 0) {
            throw new CommandError("ERR height or width cannot be negative");
        }
        return new SearchShape(false, width, height, GeoUnit.parse(args, argIndex + 2));
    }

    double halfWidthMeters() {
        return unit.meters() * (circle ? width : width / 2);
    }

    double halfHeightMeters() {
        return unit.meters() * (circle ? height : height / 2);
    }

    /** Returns the distance from the centre to the farthest point of the shape. */
    double boundingRadiusMeters() {
        double radius = circle ? width : Math.sqrt(width / 2 * (width / 2) + height / 2 * (height / 2));
        return radius * unit.meters();
    }
}
