package io.clusterjar.engine.command;

import io.clusterjar.engine.profile.AdminFeature;
import io.clusterjar.engine.profile.ServerProfile;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** ACL categories as bit flags. Each constant is the upper-case name of its category. */
public final class AclCategory {
    public static final int KEYSPACE = 1;
    public static final int READ = 1 << 1;
    public static final int WRITE = 1 << 2;
    public static final int SET = 1 << 3;
    public static final int SORTEDSET = 1 << 4;
    public static final int LIST = 1 << 5;
    public static final int HASH = 1 << 6;
    public static final int STRING = 1 << 7;
    public static final int BITMAP = 1 << 8;
    public static final int HYPERLOGLOG = 1 << 9;
    public static final int GEO = 1 << 10;
    public static final int STREAM = 1 << 11;
    public static final int PUBSUB = 1 << 12;
    public static final int ADMIN = 1 << 13;
    public static final int FAST = 1 << 14;
    public static final int SLOW = 1 << 15;
    public static final int BLOCKING = 1 << 16;
    public static final int DANGEROUS = 1 << 17;
    public static final int CONNECTION = 1 << 18;
    public static final int TRANSACTION = 1 << 19;
    public static final int SCRIPTING = 1 << 20;
    public static final int ARRAY = 1 << 21;

    /** Category names, indexed by bit position. */
    public static final List<String> NAMES = List.of(
            "keyspace",
            "read",
            "write",
            "set",
            "sortedset",
            "list",
            "hash",
            "string",
            "bitmap",
            "hyperloglog",
            "geo",
            "stream",
            "pubsub",
            "admin",
            "fast",
            "slow",
            "blocking",
            "dangerous",
            "connection",
            "transaction",
            "scripting",
            "array");

    private AclCategory() {}

    /** Returns the bit of one of a node's {@code moduleCategories}, or 0 for another name. */
    public static int ofModule(String name, List<String> moduleCategories) {
        int index = moduleCategories.indexOf(name.toLowerCase(Locale.ROOT));
        int limit = Integer.SIZE - NAMES.size();
        if (index >= limit) {
            throw new IllegalStateException("category=" + name + " does not fit: limit=" + limit);
        }
        return index < 0 ? 0 : 1 << (NAMES.size() + index);
    }

    /** Returns the bit of a category name (case-insensitive, without {@code @}), or 0 if it is unknown. */
    public static int byName(String name) {
        int index = NAMES.indexOf(name.toLowerCase(Locale.ROOT));
        return index < 0 ? 0 : 1 << index;
    }

    /** Like {@link #byName(String)}, but also returns 0 for a category that the profile does not have. */
    public static int byName(String name, ServerProfile profile) {
        int category = byName(name);
        return category == ARRAY && !profile.has(AdminFeature.ARRAY_CATEGORY) ? 0 : category;
    }

    /** Returns the names of those {@code categories} that the profile has, in the order in which it lists them. */
    public static List<String> names(int categories, ServerProfile profile) {
        List<String> names = new ArrayList<>();
        for (int i = 0; 1 << i <= SCRIPTING; i++) {
            if ((categories >> i & 1) != 0) {
                names.add(NAMES.get(i));
            }
            if (1 << i == STRING && (categories & byName("array", profile)) != 0) {
                names.add("array");
            }
        }
        return names;
    }

    /** Adds the categories that command flags imply, like {@code setImplicitACLCategories}. */
    static int withImplicit(int flags, int categories) {
        int all = categories;
        if ((flags & CommandFlag.WRITE) != 0) {
            all |= WRITE;
        }
        if ((flags & CommandFlag.READONLY) != 0 && (categories & SCRIPTING) == 0) {
            all |= READ;
        }
        if ((flags & CommandFlag.ADMIN) != 0) {
            all |= ADMIN | DANGEROUS;
        }
        if ((flags & CommandFlag.PUBSUB) != 0) {
            all |= PUBSUB;
        }
        if ((flags & CommandFlag.BLOCKING) != 0) {
            all |= BLOCKING;
        }
        return all | ((flags & CommandFlag.FAST) != 0 ? FAST : SLOW);
    }
}
