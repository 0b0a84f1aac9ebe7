package io.clusterjar.search.index;

import io.clusterjar.search.schema.FieldMask;

/** The occurrences of one term in one document. */
public final class Posting {
    private final Document document;
    private final int frequency;
    private final FieldMask fields;
    private final int[] positions;

    Posting(Document document, int frequency, FieldMask fields, int[] positions) {
        this.document = document;
        this.frequency = frequency;
        this.fields = fields;
        this.positions = positions;
    }

    public Document document() {
        return document;
    }

    /** Returns the number of occurrences, each counted with the weight of its field, or 1 under {@code NOFREQS}. */
    public int frequency() {
        return frequency;
    }

    /** Returns the fields that hold the term, or all fields under {@code NOFIELDS}. */
    public FieldMask fields() {
        return fields;
    }

    /** Returns the ascending positions, from 1, or none under {@code NOOFFSETS}. The caller must not change them. */
    public int[] positions() {
        return positions;
    }
}
