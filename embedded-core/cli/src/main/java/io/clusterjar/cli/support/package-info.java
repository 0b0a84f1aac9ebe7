/** What all commands share: their streams and environment, errors, and terminal output. */
@NullMarked
package io.clusterjar.cli.support;

import org.jspecify.annotations.NullMarked;
