/**
 * The code that the front ends share: JUnit, Spring and the command line. It is not API.
 * {@link io.clusterjar.frameworks.DeploymentDescription} is the deployment that a user declares. This package must not
 * depend on a test framework.
 */
@NullMarked
package io.clusterjar.frameworks;

import org.jspecify.annotations.NullMarked;
