package io.clusterjar.testing.replay;

/** The ways in which a reply may differ from a recorded one. */
public enum Tolerance {
    /** Ignores the order inside arrays, maps and sets, and that of the members of a JSON object in a string. */
    UNORDERED,
    /** Numbers, also those sent as strings, may differ by 1% or by 0.000001. */
    APPROXIMATE,
    /** Compares only types, lengths of arrays and field names. */
    SHAPE,
    /** Compares only types and lengths of arrays. */
    TYPES
}
