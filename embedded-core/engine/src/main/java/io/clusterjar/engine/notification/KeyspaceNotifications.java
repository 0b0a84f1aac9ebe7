package io.clusterjar.engine.notification;

import io.clusterjar.engine.command.KeyEvent;
import io.clusterjar.engine.util.Bytes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Keyspace notifications, published for the event classes in {@code notify-keyspace-events}. */
public final class KeyspaceNotifications {
    private static final int SUBKEY_CHANNELS =
            KeyEvent.SUBKEYSPACE | KeyEvent.SUBKEYEVENT | KeyEvent.SUBKEYSPACE_ITEM | KeyEvent.SUBKEYSPACE_EVENT;

    private @Nullable Publisher publisher;
    private int classes;
    private boolean muted;

    public void setPublisher(Publisher publisher) {
        this.publisher = publisher;
    }

    public void setMuted(boolean value) {
        muted = value;
    }

    /** Sets the enabled event classes as {@link KeyEvent} bits. */
    public void setClasses(int bits) {
        classes = bits;
    }

    public boolean isEnabled(int type) {
        return (classes & type) != 0 && (classes & (KeyEvent.KEYSPACE | KeyEvent.KEYEVENT)) != 0;
    }

    public boolean isAnyEnabled() {
        return classes != 0;
    }

    /** Publishes an event if its class is enabled, like Redis' {@code notifyKeyspaceEvent}. */
    public void publish(int database, byte[] key, int type, String event) {
        Publisher target = publisher;
        if ((classes & type) == 0 || target == null || muted) {
            return;
        }
        if ((classes & KeyEvent.KEYSPACE) != 0) {
            target.publish(channel("__keyspace@" + database + "__:", key), Bytes.latin1(event));
        }
        if ((classes & KeyEvent.KEYEVENT) != 0) {
            target.publish(Bytes.latin1("__keyevent@" + database + "__:" + event), key);
        }
    }

    /** Returns true if hash events are also published with the names of their fields. */
    public boolean publishesFields() {
        return (classes & SUBKEY_CHANNELS) != 0 && (classes & KeyEvent.HASH) != 0;
    }

    /** Publishes a hash event on the subkey channels that are enabled. */
    public void publishFields(int database, byte[] key, String event, List<byte[]> fields) {
        if (publishesFields() && publisher != null && !muted) {
            SubkeyMessages.publish(publisher, classes, database, key, event, fields);
        }
    }

    private static byte[] channel(String prefix, byte[] key) {
        byte[] channel = new byte[prefix.length() + key.length];
        System.arraycopy(Bytes.latin1(prefix), 0, channel, 0, prefix.length());
        System.arraycopy(key, 0, channel, prefix.length(), key.length);
        return channel;
    }
}
