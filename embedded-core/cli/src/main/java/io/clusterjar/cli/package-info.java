/** The command-line tool. Its commands and options are stable; its classes are not an API. */
@NullMarked
package io.clusterjar.cli;

import org.jspecify.annotations.NullMarked;
