/**
 * Annotation handling shared by the JUnit and Spring modules; not intended for tests.
 * {@link io.clusterjar.frameworks.DeclaredDeployment} starts the deployment that an annotation declares. Must
 * depend only on the public API, and on no test framework.
 */
@NullMarked
package io.clusterjar.frameworks;

import org.jspecify.annotations.NullMarked;
