/** What differs between server versions: {@link ServerProfile} and its {@link Feature}s. Depends on no other package. */
@NullMarked
package io.clusterjar.engine.profile;

import org.jspecify.annotations.NullMarked;
