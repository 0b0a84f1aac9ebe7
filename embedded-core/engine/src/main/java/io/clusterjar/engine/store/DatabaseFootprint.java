package io.clusterjar.engine.store;

/** What Redis would allocate for a database besides {@link Database#redisDataBytes}. Each method takes constant time. */
public final class DatabaseFootprint {
    private DatabaseFootprint() {}

    /** Returns how many values are integers that Redis may share between keys. */
    public static int smallIntegers(Database db) {
        return db.keys().footprint().smallIntegers();
    }

    /** Returns the memory that Redis would use for the main hash table. */
    public static long redisKeyTableBytes(Database db) {
        return db.keys().footprint().keyTableBytes(db.size());
    }

    /** Returns the memory that Redis would use for the hash table of TTLs. */
    public static long redisExpiryTableBytes(Database db) {
        return db.keys().footprint().expiryTableBytes(db.expiresCount());
    }

    /** Returns the memory that Redis would use to link the keys of each slot. */
    public static long redisSlotLinkBytes(Database db) {
        return db.bySlot ? (long) db.size() * RedisSizes.SLOT_LINKS : 0;
    }
}
