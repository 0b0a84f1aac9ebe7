/** The settings of builders, system properties and the environment, and their validation. */
@NullMarked
package io.clusterjar.internal.settings;

import org.jspecify.annotations.NullMarked;
