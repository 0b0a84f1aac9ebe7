/** Routes for the guided demos. */
@NullMarked
package io.clusterjar.control.demo;

import org.jspecify.annotations.NullMarked;
