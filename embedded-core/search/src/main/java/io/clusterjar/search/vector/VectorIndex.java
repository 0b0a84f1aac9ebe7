package io.clusterjar.search.vector;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.json.value.JsonArray;
import io.clusterjar.json.value.JsonInteger;
import io.clusterjar.json.value.JsonNull;
import io.clusterjar.json.value.JsonNumber;
import io.clusterjar.json.value.JsonValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The vectors of one field, searched exactly. A JSON document can have several, and its nearest one counts. Owned by
 * the node's thread.
 */
public final class VectorIndex {
    private static final int POINT_OVERHEAD_BYTES = 96;

    private final VectorOptions options;
    private final Map<Integer, Point[]> points = new LinkedHashMap<>();
    private long memoryBytes;

    public VectorIndex(VectorOptions options) {
        this.options = options;
    }

    public VectorOptions options() {
        return options;
    }

    /** Validates the value of a hash field. Throws a {@link CommandError} with the text of the indexing error. */
    public byte[][] fromHash(byte[] blob) {
        if (blob.length != options.blobBytes()) {
            throw new CommandError("Could not add vector with blob size " + blob.length + " (expected size "
                    + options.blobBytes() + ")");
        }
        return new byte[][] {blob};
    }

    /** Encodes the values that a path selected. Throws a {@link CommandError} with the text of the indexing error. */
    public byte[][] fromJson(List<JsonValue> selected) {
        List<byte[]> blobs = new ArrayList<>();
        for (JsonValue value : selected) {
            if (value instanceof JsonArray array) {
                if (array.size() > 0 && !array.isPacked() && array.get(0) instanceof JsonArray) {
                    for (int i = 0; i < array.size(); i++) {
                        encodeInto(blobs, array.get(i));
                    }
                    continue;
                }
            }
            encodeInto(blobs, value);
        }
        return blobs.toArray(new byte[0][]);
    }

    private void encodeInto(List<byte[]> blobs, JsonValue value) {
        if (value instanceof JsonArray array) {
            blobs.add(encode(array));
        } else if (value != JsonNull.NULL) {
            throw new CommandError("Invalid JSON type: " + value.typeName() + " cannot represent a VECTOR field");
        }
    }

    private byte[] encode(JsonArray array) {
        if (array.size() == 0) {
            throw new CommandError("Empty array for vector field on JSON document");
        }
        if (array.size() != options.dimension()) {
            throw new CommandError("Invalid vector length. Expected " + options.dimension() + ", got " + array.size());
        }
        ElementType type = options.type();
        byte[] blob = new byte[options.blobBytes()];
        for (int i = 0; i < array.size(); i++) {
            boolean valid = type.isInteger()
                    ? array.get(i) instanceof JsonInteger
                    : array.isPacked() || array.get(i) instanceof JsonNumber;
            if (!valid) {
                throw new CommandError("Invalid vector element at index " + i);
            }
            type.write(blob, i, array.doubleAt(i));
        }
        return blob;
    }

    /** Sets a document's vectors, which come from {@link #fromHash} or {@link #fromJson}. */
    public void add(int documentId, byte[][] blobs) {
        remove(documentId);
        if (blobs.length == 0) {
            return;
        }
        Point[] decoded = new Point[blobs.length];
        for (int i = 0; i < blobs.length; i++) {
            decoded[i] = Point.decode(options, blobs[i]);
        }
        points.put(documentId, decoded);
        memoryBytes += sizeBytes(decoded);
    }

    public void remove(int documentId) {
        Point[] removed = points.remove(documentId);
        if (removed != null) {
            memoryBytes -= sizeBytes(removed);
        }
    }

    private static long sizeBytes(Point[] vectors) {
        return vectors.length * (vectors[0].memoryBytes() + POINT_OVERHEAD_BYTES);
    }

    /** Returns the number of documents that have a vector. */
    public int size() {
        return points.size();
    }

    public long memoryBytes() {
        return memoryBytes;
    }

    /** Returns a document's vectors as text, for comparing two indexes. */
    public String contentOf(int documentId) {
        return Arrays.toString(points.get(documentId));
    }

    /** Returns the {@code k} nearest of the candidates, or of all documents, with the nearest first. */
    public List<Neighbor> nearest(byte[] blob, long k, int @Nullable [] candidateIds) {
        Point query = Point.decode(options, blob);
        Smallest<Neighbor> nearest = new Smallest<>(k, Comparator.<Neighbor>naturalOrder());
        if (candidateIds == null) {
            points.forEach((id, vectors) -> nearest.offer(new Neighbor(id, distance(query, vectors))));
        } else {
            for (int id : candidateIds) {
                Point[] vectors = points.get(id);
                if (vectors != null) {
                    nearest.offer(new Neighbor(id, distance(query, vectors)));
                }
            }
        }
        return nearest.sorted();
    }

    /** Returns the documents at a distance of at most {@code radius}, in the order in which they were added. */
    public List<Neighbor> within(byte[] blob, double radius) {
        Point query = Point.decode(options, blob);
        double limit = options.type() == ElementType.FLOAT64 ? radius : (float) radius;
        List<Neighbor> found = new ArrayList<>();
        points.forEach((id, vectors) -> {
            double distance = distance(query, vectors);
            if (distance <= limit) {
                found.add(new Neighbor(id, distance));
            }
        });
        return found;
    }

    private double distance(Point query, Point[] vectors) {
        double nearest = Double.NaN;
        for (Point vector : vectors) {
            double distance = query.distance(vector, options.metric());
            if (distance < nearest || Double.isNaN(nearest)) {
                nearest = distance;
            }
        }
        return nearest;
    }
}
