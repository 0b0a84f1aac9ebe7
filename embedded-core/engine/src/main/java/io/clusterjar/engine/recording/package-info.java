/**
 * The bounded record of client requests and of the history of each node's data. {@link RequestRecording} is the record
 * of a deployment. Each node appends to it through its {@link NodeRecorder}, and reports through {@link DataHistory}
 * when its data is saved, loaded, replaced or migrated. {@link Lineage} then decides which writes a node holds.
 *
 * <p>Recording never changes what a node does: it uses no timer and no random number.
 */
@NullMarked
package io.clusterjar.engine.recording;

import org.jspecify.annotations.NullMarked;
