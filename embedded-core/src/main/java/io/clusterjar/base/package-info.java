/**
 * Utilities shared by all packages: {@link Bytes}, {@link Numbers}, {@link Glob} and {@link NodeLog}. Depends on no
 * other package.
 */
@NullMarked
package io.clusterjar.base;

import org.jspecify.annotations.NullMarked;
