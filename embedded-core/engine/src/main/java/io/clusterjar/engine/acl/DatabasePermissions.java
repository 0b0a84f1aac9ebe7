package io.clusterjar.engine.acl;

import io.clusterjar.engine.command.AclCategory;
import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.command.KeyFlag;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.InvalidNumberException;
import io.clusterjar.engine.util.Numbers;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The databases of a selector that does not allow all of them. Immutable. */
final class DatabasePermissions {
    static final int ALLOWED = -1;

    private static final int DATA_CATEGORIES = AclCategory.KEYSPACE | AclCategory.READ | AclCategory.WRITE;

    private final Set<Long> databases = new TreeSet<>();

    /** Creates permissions for no database. */
    DatabasePermissions() {}

    /** Parses the comma-separated list of a {@code db=} rule. */
    DatabasePermissions(String list) {
        for (String item : list.split(",", -1)) {
            long database;
            try {
                database = Numbers.parseLong(Bytes.latin1(item), 0, item.length());
            } catch (InvalidNumberException _) {
                throw AclRuleException.syntax();
            }
            if (database < 0 || database > Integer.MAX_VALUE) {
                throw AclRuleException.of("The provided database ID is out of range");
            }
            databases.add(database);
        }
    }

    /**
     * Returns {@link #ALLOWED}, the index of an argument that names a forbidden database, or 0 if the command itself is
     * forbidden. A command that names databases is checked only against those.
     *
     * @param selected the caller's database, or {@link User#ANY_DATABASE}
     */
    int check(CommandSpec command, Args args, int selected) {
        return switch (command.name()) {
            case "select" -> checkArgument(args, 1);
            case "move" -> checkArgument(args, 2);
            case "swapdb" -> checkArgument(args, 1) == ALLOWED ? checkArgument(args, 2) : 1;
            case "copy" -> checkCopy(args);
            case "flushall", "cluster|migrateslots", "cluster|cancelslotmigrations" -> 0;
            default ->
                selected == User.ANY_DATABASE || databases.contains((long) selected) || !usesData(command)
                        ? ALLOWED
                        : 0;
        };
    }

    private int checkCopy(Args args) {
        for (int i = 3; i + 1 < args.count(); i++) {
            if (args.is(i, "db") && checkArgument(args, i + 1) != ALLOWED) {
                return i + 1;
            }
        }
        return ALLOWED;
    }

    /** A malformed number is allowed, because the handler rejects it. */
    private int checkArgument(Args args, int index) {
        try {
            boolean allowed = index >= args.count()
                    || databases.contains(Numbers.parseLong(args.buffer(), args.offset(index), args.length(index)));
            return allowed ? ALLOWED : index;
        } catch (InvalidNumberException _) {
            return ALLOWED;
        }
    }

    private static boolean usesData(CommandSpec command) {
        return (command.categories() & DATA_CATEGORIES) != 0
                || command.keys().stream().anyMatch(key -> (key.flags() & KeyFlag.NOT_KEY) == 0);
    }

    /** Returns the {@code db=} rule, or an empty string if no database is allowed. */
    @Override
    public String toString() {
        return databases.isEmpty()
                ? ""
                : databases.stream().map(String::valueOf).collect(Collectors.joining(",", "db=", ""));
    }
}
