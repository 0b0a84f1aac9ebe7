package io.clusterjar.engine.persistence.aof;

/**
 * A position between two commands of an AOF.
 *
 * @param file the name of the incremental file
 * @param offsetBytes the offset of the next command in that file
 */
public record AofPosition(String file, long offsetBytes) {}
