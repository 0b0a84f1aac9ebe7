package io.clusterjar.vectorset;

/** An element and its distance from a vector. The nearest sorts first, and ties keep the order of the set. */
record Neighbor(Element element, float distance) implements Comparable<Neighbor> {
    @Override
    public int compareTo(Neighbor other) {
        int order = Float.compare(distance, other.distance);
        return order != 0 ? order : Integer.compare(element.index, other.element.index);
    }
}
