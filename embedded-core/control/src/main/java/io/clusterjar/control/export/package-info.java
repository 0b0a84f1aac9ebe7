/** Routes for the action log and its export as a JUnit test. */
@NullMarked
package io.clusterjar.control.export;

import org.jspecify.annotations.NullMarked;
