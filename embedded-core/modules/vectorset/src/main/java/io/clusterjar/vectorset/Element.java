package io.clusterjar.vectorset;

import io.clusterjar.engine.util.Bytes;
import java.util.Arrays;

/** A member of a {@link VectorSet}, and a node of its {@link Graph}. */
final class Element {
    /** The name, with one character for each byte. */
    final String name;

    final Vector vector;

    /** The links on each layer of the graph, from the bottom. */
    final Links[] layers;

    /** Empty if there are none. They are usually JSON, but any text is accepted. */
    byte[] attributes = Bytes.EMPTY;

    /** The position in {@link Elements}. */
    int index;

    Element(String name, Vector vector, int level) {
        this.name = name;
        this.vector = vector;
        layers = new Links[level + 1];
        Arrays.setAll(layers, _ -> new Links());
    }

    /** Returns the number of the highest layer. */
    int level() {
        return layers.length - 1;
    }
}
