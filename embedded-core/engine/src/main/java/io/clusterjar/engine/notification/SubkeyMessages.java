package io.clusterjar.engine.notification;

import static io.clusterjar.engine.util.Bytes.latin1;
import static io.clusterjar.engine.util.Bytes.text;

import io.clusterjar.engine.command.KeyEvent;
import java.util.List;
import java.util.StringJoiner;

/**
 * The channels and messages of subkey notifications. FIELDS is a comma-separated list of {@code length:field}.
 *
 * <pre>
 *   S   __subkeyspace@db__:key                 event|FIELDS
 *   T   __subkeyevent@db__:event               length:key|FIELDS
 *   I   __subkeyspaceitem@db__:key\nfield      event
 *   V   __subkeyspaceevent@db__:event|key      FIELDS
 * </pre>
 */
final class SubkeyMessages {
    private SubkeyMessages() {}

    static void publish(
            Publisher target, int classes, int database, byte[] keyBytes, String event, List<byte[]> fields) {
        String key = text(keyBytes);
        String suffix = "@" + database + "__:";
        StringJoiner list = new StringJoiner(",");
        fields.forEach(field -> list.add(field.length + ":" + text(field)));
        if ((classes & KeyEvent.SUBKEYSPACE) != 0) {
            target.publish(latin1("__subkeyspace" + suffix + key), latin1(event + "|" + list));
        }
        if ((classes & KeyEvent.SUBKEYEVENT) != 0) {
            target.publish(latin1("__subkeyevent" + suffix + event), latin1(keyBytes.length + ":" + key + "|" + list));
        }
        if ((classes & KeyEvent.SUBKEYSPACE_ITEM) != 0 && key.indexOf('\n') < 0) { // the channel would be ambiguous
            for (byte[] field : fields) {
                target.publish(latin1("__subkeyspaceitem" + suffix + key + "\n" + text(field)), latin1(event));
            }
        }
        if ((classes & KeyEvent.SUBKEYSPACE_EVENT) != 0) {
            target.publish(latin1("__subkeyspaceevent" + suffix + event + "|" + key), latin1(list.toString()));
        }
    }
}
