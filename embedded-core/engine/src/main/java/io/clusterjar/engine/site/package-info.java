/**
 * The rules by which the nodes of an edge site keep confirmed writes. Redis' elections choose a master, and these rules
 * decide whether it may serve and replace the data of other nodes. INTERNALS.md has the argument. Nodes of test
 * deployments do not use this package.
 */
@NullMarked
package io.clusterjar.engine.site;

import org.jspecify.annotations.NullMarked;
