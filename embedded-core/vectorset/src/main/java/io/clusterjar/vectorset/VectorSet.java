package io.clusterjar.vectorset;

import io.clusterjar.engine.store.ModuleOutput;
import io.clusterjar.engine.store.ModuleType;
import io.clusterjar.engine.store.ModuleValue;
import io.clusterjar.engine.util.Bytes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The value of a vector set key: named vectors with attributes. */
final class VectorSet extends ModuleValue {
    static final int MIN_LINKS = 4;
    static final int MAX_LINKS = 4096;

    private static final int SET_BYTES = 200;
    private static final int ELEMENT_BYTES = 200;
    private static final int LAYER_BYTES = 88;
    private static final int BYTES_PER_CHOSEN_LINK = 8;

    private final Space space;
    private final @Nullable Projection projection;
    private final Graph graph;
    private final List<Element> elements = new ArrayList<>();
    private final NavigableMap<String, Element> byName = new TreeMap<>();
    private int attributesCount;
    private long memoryBytes;

    VectorSet(Space space, int linksPerLayer, @Nullable Projection projection) {
        this.space = space;
        this.projection = projection;
        graph = new Graph(space, linksPerLayer);
        memoryBytes = SET_BYTES + (projection == null ? 0L : projection.matrix().length);
    }

    Space space() {
        return space;
    }

    @Nullable
    Projection projection() {
        return projection;
    }

    Graph graph() {
        return graph;
    }

    /** Returns the elements in the order of insertion, except that the last one fills the gap of a removed one. */
    List<Element> elements() {
        return Collections.unmodifiableList(elements);
    }

    NavigableMap<String, Element> byName() {
        return Collections.unmodifiableNavigableMap(byName);
    }

    @Nullable
    Element find(String name) {
        return byName.get(name);
    }

    int size() {
        return elements.size();
    }

    /** Returns the number of elements that have attributes. */
    int attributesCount() {
        return attributesCount;
    }

    /** Adds an element with a new name. The caller passes it to the {@link #graph}. */
    void add(Element element) {
        element.index = elements.size();
        elements.add(element);
        byName.put(element.name, element);
        account(element, 1);
    }

    void remove(Element element) {
        Element last = elements.remove(elements.size() - 1);
        if (last != element) {
            last.index = element.index;
            elements.set(last.index, last);
        }
        byName.remove(element.name);
        account(element, -1);
        graph.remove(element, elements);
    }

    void setAttributes(Element element, byte[] attributes) {
        account(element, -1);
        element.attributes = attributes;
        account(element, 1);
    }

    private void account(Element element, int sign) {
        attributesCount += element.attributes.length == 0 ? 0 : sign;
        memoryBytes += sign * (bytesOf(element.name.length(), element.level()) + element.attributes.length);
    }

    /** Estimates the size of an element without attributes. */
    long bytesOf(int nameBytes, int level) {
        long layerBytes = LAYER_BYTES + (long) BYTES_PER_CHOSEN_LINK * graph.chosenLinks();
        return ELEMENT_BYTES + (long) nameBytes + space.vectorBytes() + (level + 1) * layerBytes;
    }

    @Override
    public ModuleType moduleType() {
        return VectorSetType.INSTANCE;
    }

    @Override
    public void save(ModuleOutput out) {
        VectorSetType.save(this, out);
    }

    /** Omits the graph and the order of insertion. */
    @Override
    public void digest(ModuleOutput out) {
        VectorSetType.saveHeader(this, out);
        for (Element element : byName.values()) {
            out.string(Bytes.latin1(element.name));
            out.string(element.attributes);
            out.string(element.vector.data);
            out.unsigned(VectorSetType.scaleOf(element.vector));
        }
    }

    @Override
    public long memoryBytes() {
        return memoryBytes;
    }

    @Override
    public long freeEffort() {
        return size();
    }
}
