/**
 * The analysis of a deployment's recorded requests: lost writes, commands that ran twice, and error replies. Start at
 * {@link io.clusterjar.internal.findings.Findings}.
 */
@NullMarked
package io.clusterjar.internal.findings;

import org.jspecify.annotations.NullMarked;
