package io.clusterjar.engine.introspection;

import io.clusterjar.engine.command.KeyFlag;
import io.clusterjar.engine.command.KeySpec;
import java.util.List;

/**
 * The legacy first, last and step key positions of {@code COMMAND INFO}.
 *
 * @param first argument index of the first key, or 0 if no key has a fixed position
 * @param last argument index of the last key; a negative value counts from the end
 * @param movable true if there are keys outside this range
 */
record LegacyKeys(int first, int last, int step, boolean movable) {
    static LegacyKeys of(List<KeySpec> keys) {
        List<KeySpec> specs = keys.stream().map(KeySpec::reported).toList();
        if (specs.isEmpty()) {
            return new LegacyKeys(0, 0, 0, false);
        }
        if (specs.size() == 1 && specs.getFirst() instanceof KeySpec.Range only) {
            return new LegacyKeys(only.index(), end(only), only.step(), incomplete(only));
        }
        int first = 0;
        int last = 0;
        boolean movable = false;
        for (KeySpec spec : specs) {
            if (!(spec instanceof KeySpec.Range range)
                    || range.step() != 1
                    || (last != 0 && last != range.index() - 1)) {
                movable = true;
                continue;
            }
            movable |= incomplete(range);
            first = first == 0 ? range.index() : Math.min(first, range.index());
            last = Integer.compareUnsigned(last, end(range)) > 0 ? last : end(range);
        }
        return first == 0 ? new LegacyKeys(0, 0, 0, true) : new LegacyKeys(first, last, 1, movable);
    }

    private static int end(KeySpec.Range range) {
        return range.last() < 0 ? range.last() : range.index() + range.last();
    }

    private static boolean incomplete(KeySpec spec) {
        return (spec.flags() & KeyFlag.INCOMPLETE) != 0;
    }
}
