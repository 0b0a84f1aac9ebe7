/**
 * The disk port: a node's files ({@link Disk}) and its off-heap blobs ({@link BlobStore}). The runtime implements it.
 */
@NullMarked
package io.clusterjar.engine.port.disk;

import org.jspecify.annotations.NullMarked;
