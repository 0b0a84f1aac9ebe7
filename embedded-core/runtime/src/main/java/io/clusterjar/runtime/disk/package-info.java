/**
 * Disks without a file system: {@link MemoryDisk} keeps files on the heap, and {@link FaultyDisk} injects disk faults.
 */
@NullMarked
package io.clusterjar.runtime.disk;

import org.jspecify.annotations.NullMarked;
