/**
 * The outbox: a local queue, and a thread that appends its events to a central stream once and in order.
 *
 * <p>Each start of the outbox is a <i>sender</i> with a random ID, and an event belongs to the sender that queued it.
 * The central server stores one {@code Cursor} per sender. A script appends a batch only if that cursor is the one
 * that the sender expects, and advances it in the same step. A repeated or delayed request therefore has no effect.
 *
 * <p>The ID is per start rather than per disk, because a disk can be cloned or restored from an image. The events in
 * the image keep their sender and are recognised. New events get a new sender and cannot be mistaken for old ones.
 *
 * <p>A delivered event moves to a {@code DeliveredLog}. If a central cursor falls below an acknowledged one, {@code
 * Redelivery} sends the events between them again, before any new one.
 */
@NullMarked
package io.clusterjar.edge.internal.outbox;

import org.jspecify.annotations.NullMarked;
