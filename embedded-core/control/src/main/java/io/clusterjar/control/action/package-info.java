/** The operations that both the routes and the JUnit export create: waits and changes of the clock. */
@NullMarked
package io.clusterjar.control.action;

import org.jspecify.annotations.NullMarked;
