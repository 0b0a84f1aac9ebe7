/**
 * The append-only file: writing, fsync policies, rewriting and loading, in the multi-part format of Redis 7.
 * {@link io.clusterjar.engine.persistence.aof.AppendOnlyFile} is the entry point. The package depends on the engine and
 * the disk, and must not depend on replication beyond its offset.
 */
@NullMarked
package io.clusterjar.engine.persistence.aof;

import org.jspecify.annotations.NullMarked;
