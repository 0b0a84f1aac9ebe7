/**
 * Records the events of a deployment in bounded ring buffers. Producers call
 * {@link io.clusterjar.internal.timeline.TimelineRecorder}; {@link io.clusterjar.internal.timeline.JsonLines},
 * {@link io.clusterjar.internal.timeline.HtmlTimeline} and {@link io.clusterjar.internal.timeline.AsciiTimeline} render
 * a snapshot. Observes the network, and must not depend on other event sources.
 *
 * <p>The public {@code Timeline.jsonLines()} documents the JSON format.
 */
@NullMarked
package io.clusterjar.internal.timeline;

import org.jspecify.annotations.NullMarked;
