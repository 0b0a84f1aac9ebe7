/** An edge node's part in a backup or a restore. A restore uses the command streams of slot moves. */
@NullMarked
package io.clusterjar.engine.site.backup;

import org.jspecify.annotations.NullMarked;
