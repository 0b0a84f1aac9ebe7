/** Bitmap and bit field commands on strings, dispatched by {@link BitmapCommands}. Must not depend on connections. */
@NullMarked
package io.clusterjar.engine.command.bitmap;

import org.jspecify.annotations.NullMarked;
