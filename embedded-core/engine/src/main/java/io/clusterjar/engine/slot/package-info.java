/** Hash slots: the key-to-slot mapping in {@link Slots}, and {@link SlotSet}. Depends on no other package. */
@NullMarked
package io.clusterjar.engine.slot;

import org.jspecify.annotations.NullMarked;
