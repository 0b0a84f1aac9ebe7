/**
 * What differs between server versions. {@link ServerProfile} describes one version as plain data. Depends on no other
 * package.
 */
@NullMarked
package io.clusterjar.engine.profile;

import org.jspecify.annotations.NullMarked;
