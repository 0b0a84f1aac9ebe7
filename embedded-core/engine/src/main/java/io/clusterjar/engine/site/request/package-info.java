/** What the private requests of edge nodes share: their names, their permissions and their blocked callers. */
@NullMarked
package io.clusterjar.engine.site.request;

import org.jspecify.annotations.NullMarked;
