/** Bytecode rewriting: the rules that each concern registers, and the pipeline that applies them. */
@NullMarked
package io.clusterjar.agent.internal.rewrite;

import org.jspecify.annotations.NullMarked;
