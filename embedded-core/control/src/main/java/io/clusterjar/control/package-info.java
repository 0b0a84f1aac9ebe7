/** The HTTP control API and the live console. */
@NullMarked
package io.clusterjar.control;

import org.jspecify.annotations.NullMarked;
