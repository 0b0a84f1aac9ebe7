/** Tests of scripts and functions, mostly in comparison with redis-server. */
@NullMarked
package io.clusterjar.engine.scripting;

import org.jspecify.annotations.NullMarked;
