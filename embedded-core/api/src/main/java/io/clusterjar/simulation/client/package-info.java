/** A Redis client for virtual time that distinguishes failed commands from commands with an unknown outcome. */
@NullMarked
package io.clusterjar.simulation.client;

import org.jspecify.annotations.NullMarked;
