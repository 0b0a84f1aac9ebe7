/**
 * Utilities shared by all packages: {@link Bytes}, {@link Numbers}, {@link Glob} and {@link NodeLog}. Depends on no
 * other package.
 */
@NullMarked
package io.clusterjar.engine.util;

import org.jspecify.annotations.NullMarked;
