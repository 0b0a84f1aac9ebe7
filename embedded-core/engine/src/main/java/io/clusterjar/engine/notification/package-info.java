/**
 * Key change events. {@link KeyEvents} dispatches them to each {@link KeyListener}, and {@link KeyspaceNotifications}
 * publishes keyspace notifications.
 *
 * <p>Must not depend on connections, commands or the engine.
 */
@NullMarked
package io.clusterjar.engine.notification;

import org.jspecify.annotations.NullMarked;
