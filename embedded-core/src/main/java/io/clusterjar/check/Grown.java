package io.clusterjar.check;

import java.util.AbstractList;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Immutable sets and lists for {@link Model} states. The search keeps one state per step, so each state shares its
 * predecessor and stores only the added element. Appending to a list takes constant time; adding to a set, linear time.
 */
final class Grown {
    private Grown() {}

    /** The last element and its predecessors; null is the empty chain. */
    private static final class Chain {
        final @Nullable Chain before;
        final String last;
        final int size;

        Chain(@Nullable Chain before, String last) {
            this.before = before;
            this.last = last;
            this.size = sizeOf(before) + 1;
        }

        static int sizeOf(@Nullable Chain chain) {
            return chain == null ? 0 : chain.size;
        }

        static String[] elements(@Nullable Chain chain) {
            String[] elements = new String[sizeOf(chain)];
            for (Chain at = chain; at != null; at = at.before) {
                elements[at.size - 1] = at.last;
            }
            return elements;
        }
    }

    /** A set in insertion order. */
    static final class Members extends AbstractSet<String> {
        static final Members NONE = new Members(null, 0);

        private final @Nullable Chain chain;
        private final int hash;

        private Members(@Nullable Chain chain, int hash) {
            this.chain = chain;
            this.hash = hash;
        }

        Members with(String member) {
            return contains(member) ? this : new Members(new Chain(chain, member), hash + member.hashCode());
        }

        @Override
        public boolean contains(Object member) {
            for (Chain at = chain; at != null; at = at.before) {
                if (at.last.equals(member)) {
                    return true;
                }
            }
            return false;
        }

        @Override
        public Iterator<String> iterator() {
            return Arrays.asList(Chain.elements(chain)).iterator();
        }

        @Override
        public int size() {
            return Chain.sizeOf(chain);
        }

        /** Skips the shared prefix. */
        @Override
        public boolean equals(@Nullable Object other) {
            if (!(other instanceof Members that)) {
                return other instanceof Set<?> set && set.size() == size() && set.containsAll(this);
            }
            if (hash != that.hash || size() != that.size()) {
                return false;
            }
            Set<String> own = new HashSet<>(); // never iterated
            Set<String> others = new HashSet<>();
            Chain a = chain;
            for (Chain b = that.chain; a != null && b != null && a != b; a = a.before, b = b.before) {
                own.add(a.last);
                others.add(b.last);
            }
            return own.equals(others);
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }

    /** An append-only list. */
    static final class Elements extends AbstractList<String> {
        static final Elements NONE = new Elements(null, 1);

        private final @Nullable Chain chain;
        private final int hash;

        private Elements(@Nullable Chain chain, int hash) {
            this.chain = chain;
            this.hash = hash;
        }

        Elements with(String element) {
            return new Elements(new Chain(chain, element), 31 * hash + element.hashCode());
        }

        @Override
        public String get(int index) {
            return Chain.elements(chain)[index];
        }

        @Override
        public Iterator<String> iterator() {
            return Arrays.asList(Chain.elements(chain)).iterator();
        }

        @Override
        public int size() {
            return Chain.sizeOf(chain);
        }

        /** Skips the shared prefix. */
        @Override
        public boolean equals(@Nullable Object other) {
            if (!(other instanceof Elements that)) {
                return other instanceof List<?> list && list.equals(Arrays.asList(Chain.elements(chain)));
            }
            if (hash != that.hash || size() != that.size()) {
                return false;
            }
            Chain a = chain;
            for (Chain b = that.chain; a != null && b != null && a != b; a = a.before, b = b.before) {
                if (!a.last.equals(b.last)) {
                    return false;
                }
            }
            return true;
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }
}
