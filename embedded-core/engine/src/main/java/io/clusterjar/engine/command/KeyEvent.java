package io.clusterjar.engine.command;

/** Keyspace notification classes as bits, each with its {@code notify-keyspace-events} letter. */
public final class KeyEvent {
    /** K: publish to {@code __keyspace@db__:key}. */
    public static final int KEYSPACE = 1;
    /** E: publish to {@code __keyevent@db__:event}. */
    public static final int KEYEVENT = 1 << 1;
    /** {@code g}. */
    public static final int GENERIC = 1 << 2;
    /** {@code $}. */
    public static final int STRING = 1 << 3;
    /** {@code l}. */
    public static final int LIST = 1 << 4;
    /** {@code s}. */
    public static final int SET = 1 << 5;
    /** {@code h}. */
    public static final int HASH = 1 << 6;
    /** {@code z}. */
    public static final int ZSET = 1 << 7;
    /** {@code x}. */
    public static final int EXPIRED = 1 << 8;
    /** {@code e}. */
    public static final int EVICTED = 1 << 9;
    /** {@code t}. */
    public static final int STREAM = 1 << 10;
    /** {@code m}. */
    public static final int KEY_MISS = 1 << 11;
    /** {@code d}. */
    public static final int MODULE = 1 << 13;
    /** {@code n}. */
    public static final int NEW = 1 << 14;
    /** {@code o}. */
    public static final int OVERWRITTEN = 1 << 15;
    /** {@code c}. */
    public static final int TYPE_CHANGED = 1 << 16;
    /** {@code a}. */
    public static final int ARRAY = 1 << 17;
    /** S: publish to {@code __subkeyspace@db__}. */
    public static final int SUBKEYSPACE = 1 << 18;
    /** T: publish to {@code __subkeyevent@db__}. */
    public static final int SUBKEYEVENT = 1 << 19;
    /** I: publish to {@code __subkeyspaceitem@db__}. */
    public static final int SUBKEYSPACE_ITEM = 1 << 20;
    /** V: publish to {@code __subkeyspaceevent@db__}. */
    public static final int SUBKEYSPACE_EVENT = 1 << 21;

    private KeyEvent() {}
}
