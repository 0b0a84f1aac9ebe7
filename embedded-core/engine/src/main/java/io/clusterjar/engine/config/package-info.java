/**
 * Node configuration. {@link ServerConfig} holds the current values, {@link ConfigKey} defines every Redis parameter,
 * and {@link ConfigSource} decodes files. Depends only on the profile and the utilities.
 */
@NullMarked
package io.clusterjar.engine.config;

import org.jspecify.annotations.NullMarked;
