/**
 * The fault model. {@link io.clusterjar.internal.fault.spec.FaultTable} declares each kind of fault, and a
 * {@link io.clusterjar.internal.fault.spec.FaultValue} describes one fault. The text form, the control API, the command
 * line and the console are derived from the table.
 */
@NullMarked
package io.clusterjar.internal.fault.spec;

import org.jspecify.annotations.NullMarked;
