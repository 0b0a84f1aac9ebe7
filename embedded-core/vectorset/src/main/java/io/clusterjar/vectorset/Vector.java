package io.clusterjar.vectorset;

/** An immutable vector that is scaled to length 1 and quantized. Its {@link Space} interprets the data. */
final class Vector {
    final byte[] data;

    /** The length before scaling. */
    final float norm;

    /** The largest absolute component for {@link Quantization#Q8}, otherwise 0. */
    final float range;

    Vector(byte[] data, float norm, float range) {
        this.data = data;
        this.norm = norm;
        this.range = range;
    }
}
