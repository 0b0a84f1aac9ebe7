/** The state that the control API keeps for one deployment. */
@NullMarked
package io.clusterjar.control.session;

import org.jspecify.annotations.NullMarked;
