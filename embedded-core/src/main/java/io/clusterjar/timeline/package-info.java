/**
 * Records the events of a deployment in bounded ring buffers. Producers call
 * {@link io.clusterjar.timeline.TimelineRecorder}; {@link io.clusterjar.timeline.JsonLines},
 * {@link io.clusterjar.timeline.HtmlTimeline} and {@link io.clusterjar.timeline.AsciiTimeline} render a snapshot.
 * Observes the network, and must not depend on other event sources.
 *
 * <p>The public {@code Timeline.jsonLines()} documents the JSON format.
 */
@NullMarked
package io.clusterjar.timeline;

import org.jspecify.annotations.NullMarked;
