/**
 * Functions of the C maths library, for scripts and GEO commands. They are correctly rounded in nearly all cases, as
 * those of glibc are, and return the same bits on every processor and JVM. {@link java.lang.Math} has only the first
 * property, and {@link java.lang.StrictMath} only the second.
 */
@NullMarked
package io.clusterjar.lua.math;

import org.jspecify.annotations.NullMarked;
