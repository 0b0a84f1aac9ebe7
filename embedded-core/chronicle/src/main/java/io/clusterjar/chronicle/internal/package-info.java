/**
 * Off-heap value storage in memory-mapped Chronicle Map files. Applications do not call this package:
 * {@code io.clusterjar.ChronicleStorage} loads it as a service.
 */
@NullMarked
package io.clusterjar.chronicle.internal;

import org.jspecify.annotations.NullMarked;
