package io.clusterjar.engine.command;

import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.InvalidNumberException;
import io.clusterjar.engine.util.Numbers;
import java.util.Arrays;
import java.util.Locale;

/**
 * Extracts the keys of a request from its command's key specifications, for redirects, {@code COMMAND GETKEYS}, ACL
 * checks and blocking. Instances are reused between requests. Single-key commands take a fast path.
 */
public final class KeyFinder {
    private int[] argIndexes = new int[8];
    private int[] flags = new int[8];
    private int count;
    private boolean invalid;

    public KeyFinder() {}

    /** Finds the keys and returns their number. Returns 0 for malformed arguments. */
    public int find(CommandSpec command, Args args) {
        return find(command, args, false);
    }

    /**
     * Same as {@link #find}, but omits overridden keys: in {@code GEORADIUS} only the last STORE or STOREDIST applies.
     * It also finds the destination of a {@code PFMERGE} without sources. Redirects and tracking use this method; {@code COMMAND GETKEYS} reports all keys.
     */
    public int findEffective(CommandSpec command, Args args) {
        return find(command, args, true);
    }

    private int find(CommandSpec command, Args args, boolean effectiveOnly) {
        count = 0;
        invalid = false;
        int single = command.singleKeyIndex();
        if (single > 0) {
            if (single < args.count()) {
                add(single, command.keys().get(0).flags());
            } else {
                invalid = true;
            }
            return count;
        }
        for (int i = 0; i < command.keys().size(); i++) {
            KeySpec spec = command.keys().get(i);
            if (spec instanceof KeySpec.Custom custom) {
                custom.rule().find(this, args, custom.reported(), effectiveOnly);
            } else {
                findBySpec(spec.reported(), args);
            }
        }
        if (invalid) {
            count = 0;
            findLeniently(command, args);
        }
        return count;
    }

    /**
     * Falls back to lenient parsing as Redis does, although the command will reject the arguments. The key count is
     * read from its leading digits, and the keys have no flags.
     */
    private void findLeniently(CommandSpec command, Args args) {
        for (KeySpec spec : command.keys()) {
            if (spec.reported() instanceof KeySpec.Counted counted && counted.step() == 1) {
                int keys = leadingInteger(args, counted.index());
                int first = counted.index() + 1;
                if (keys < 1 || keys > args.count() - first) {
                    return;
                }
                for (int i = 0; i < keys; i++) {
                    add(first + i, 0);
                }
                if (command.keys().get(0).reported() instanceof KeySpec.Range target) {
                    add(target.index(), 0);
                }
                invalid = false;
                return;
            }
        }
    }

    private static int leadingInteger(Args args, int argIndex) {
        if (argIndex >= args.count()) {
            return 0;
        }
        String text = args.text(argIndex).stripLeading();
        int at = text.startsWith("+") ? 1 : 0;
        int number = 0;
        while (at < text.length() && Character.isDigit(text.charAt(at)) && number <= args.count()) {
            number = number * 10 + text.charAt(at++) - '0';
        }
        return number;
    }

    /** Adds the keys of a range, counted or keyword specification. */
    void findBySpec(KeySpec spec, Args args) {
        if (spec instanceof KeySpec.Range range) {
            range(args, range.index(), range.last(), range.step(), range.limit(), range.flags());
        } else if (spec instanceof KeySpec.Counted counted) {
            counted(args, counted.index(), counted.step(), counted.flags());
        } else if (spec instanceof KeySpec.Keyword keyword) {
            keyword(args, keyword);
        }
    }

    public int count() {
        return count;
    }

    /** Returns the argument index of key {@code i}. */
    public int argIndex(int i) {
        return argIndexes[i];
    }

    /** Returns the widest {@link io.clusterjar.engine.command.KeyFlag} bits that can apply to key {@code i}. */
    public int flags(int i) {
        return flags[i];
    }

    /** Returns the flags of key {@code i} for the options in {@code args}, which must be the last request searched. */
    public int flags(int i, CommandSpec command, Args args) {
        if ((flags[i] & KeyFlag.VARIABLE_FLAGS) != 0) {
            for (KeySpec spec : command.keys()) {
                if (spec instanceof KeySpec.Varying varying) {
                    return varying.rule().flags(args);
                }
            }
        }
        return flags[i];
    }

    private void range(Args args, int first, int last, int step, int limit, int keyFlags) {
        int end;
        if (last >= 0) {
            end = first + last;
        } else if (limit <= 1) {
            end = args.count() + last;
        } else {
            end = first + (args.count() - first) / limit + last;
        }
        if (end >= args.count() || end < first) {
            invalid = true;
            return;
        }
        for (int argIndex = first; argIndex <= end; argIndex += step) {
            add(argIndex, keyFlags);
        }
    }

    private void counted(Args args, int index, int step, int keyFlags) {
        if (index >= args.count()) {
            invalid = true;
            return;
        }
        long keys;
        try {
            keys = Numbers.parseLong(args.buffer(), args.offset(index), args.length(index));
        } catch (InvalidNumberException _) {
            invalid = true;
            return;
        }
        if (keys <= 0 || keys > (args.count() - index - 2 + step) / step) {
            invalid = true;
            return;
        }
        for (int i = 0; i < keys; i++) {
            add(index + 1 + i * step, keyFlags);
        }
    }

    private void keyword(Args args, KeySpec.Keyword keyword) {
        String name = keyword.keyword().toLowerCase(Locale.ROOT);
        boolean forward = keyword.from() > 0;
        int from = forward ? keyword.from() : args.count() + keyword.from();
        int step = forward ? 1 : -1;
        for (int argIndex = from; argIndex > 0 && argIndex < args.count() - 1; argIndex += step) {
            if (args.is(argIndex, name)) {
                range(args, argIndex + 1, keyword.last(), keyword.step(), keyword.limit(), keyword.flags());
                return;
            }
        }
    }

    /** Adds a key. */
    void add(int argIndex, int keyFlags) {
        if (count == argIndexes.length) {
            argIndexes = Arrays.copyOf(argIndexes, count * 2);
            flags = Arrays.copyOf(flags, count * 2);
        }
        argIndexes[count] = argIndex;
        flags[count++] = keyFlags;
    }
}
