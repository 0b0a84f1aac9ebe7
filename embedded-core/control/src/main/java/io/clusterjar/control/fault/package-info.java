/** Routes that inject, list and heal faults. */
@NullMarked
package io.clusterjar.control.fault;

import org.jspecify.annotations.NullMarked;
