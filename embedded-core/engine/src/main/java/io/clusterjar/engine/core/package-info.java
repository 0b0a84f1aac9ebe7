/**
 * Request processing for one node. A {@link Connection} parses requests, and the {@link Dispatcher} passes each through
 * the {@link CommandChecks} and runs it as an {@link EngineCall} for a {@link Caller}. {@link Engine#endIteration()}
 * propagates the changes and then sends the replies.
 *
 * <p>{@link Engine} creates the components, and each receives its collaborators in its constructor. Most need only
 * {@link NodeEnvironment}, {@link Dataset}, {@link ExecutionState} and {@link NodeRole}.
 *
 * <p>Must not depend on replication, cluster or persistence code. Those plug in through {@link CommandCheck},
 * {@link PropagationSink} and {@link io.clusterjar.engine.notification.KeyListener}.
 *
 * <p>Connections and dispatch share this package because they share the blocking, transaction and output state.
 * Separating them would only add interfaces with a single implementation.
 */
@NullMarked
package io.clusterjar.engine.core;

import org.jspecify.annotations.NullMarked;
