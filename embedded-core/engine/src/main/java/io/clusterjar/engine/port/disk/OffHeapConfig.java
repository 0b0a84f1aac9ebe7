package io.clusterjar.engine.port.disk;

/**
 * The off-heap value storage that belongs to a node's disk.
 *
 * @param opener opens the store for each incarnation of the node
 * @param heapBytes the heap budget for the most recently used values
 * @param tailBytes the AOF growth that triggers a new checkpoint
 */
public record OffHeapConfig(BlobStore.Opener opener, long heapBytes, long tailBytes) {}
