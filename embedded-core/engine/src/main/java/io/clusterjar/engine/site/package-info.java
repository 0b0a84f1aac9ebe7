/**
 * What only the nodes of edge machines do. Each job has a subpackage. This package connects them to a node, and guards
 * the administrative commands. {@code SITE-PROTOCOL.md} has the argument.
 */
@NullMarked
package io.clusterjar.engine.site;

import org.jspecify.annotations.NullMarked;
