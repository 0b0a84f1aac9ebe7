/**
 * The interface between the engine and modules such as JSON and Search. Start at {@link ServerModule}.
 *
 * <p>Module code is node code: it runs on the node's thread and uses only the ports of its {@link ModuleContext}. No
 * class of this package is loaded unless a configuration requests a module.
 */
@NullMarked
package io.clusterjar.engine.module;

import org.jspecify.annotations.NullMarked;
