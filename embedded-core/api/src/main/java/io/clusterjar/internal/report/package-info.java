/** The failure report: its sections, their line budget, and the client events of the timeline page. */
@NullMarked
package io.clusterjar.internal.report;

import org.jspecify.annotations.NullMarked;
