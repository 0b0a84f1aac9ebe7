package io.clusterjar.internal.check;

import java.util.AbstractList;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Immutable sets and lists for {@link io.clusterjar.check.Model} states. The search keeps one state per step, so each
 * state shares its predecessor and stores only the added element. Appending to a list takes constant time; adding to a
 * set, linear time.
 */
public final class PersistentCollections {
    private PersistentCollections() {}

    /** The last element and its predecessors; null is the empty chain. */
    private static final class Chain {
        final @Nullable Chain previous;
        final String last;
        final int size;

        Chain(@Nullable Chain previous, String last) {
            this.previous = previous;
            this.last = last;
            this.size = sizeOf(previous) + 1;
        }

        static int sizeOf(@Nullable Chain chain) {
            return chain == null ? 0 : chain.size;
        }

        static String[] elements(@Nullable Chain chain) {
            String[] elements = new String[sizeOf(chain)];
            for (Chain link = chain; link != null; link = link.previous) {
                elements[link.size - 1] = link.last;
            }
            return elements;
        }
    }

    /** A set in insertion order. */
    public static final class PersistentSet extends AbstractSet<String> {
        public static final PersistentSet EMPTY = new PersistentSet(null, 0);

        private final @Nullable Chain chain;
        private final int hash;

        private PersistentSet(@Nullable Chain chain, int hash) {
            this.chain = chain;
            this.hash = hash;
        }

        public PersistentSet with(String member) {
            return contains(member) ? this : new PersistentSet(new Chain(chain, member), hash + member.hashCode());
        }

        @Override
        public boolean contains(Object member) {
            for (Chain link = chain; link != null; link = link.previous) {
                if (link.last.equals(member)) {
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
            if (!(other instanceof PersistentSet that)) {
                return other instanceof Set<?> set && set.size() == size() && set.containsAll(this);
            }
            if (hash != that.hash || size() != that.size()) {
                return false;
            }
            Set<String> own = new HashSet<>(); // never iterated
            Set<String> others = new HashSet<>();
            Chain a = chain;
            for (Chain b = that.chain; a != null && b != null && a != b; a = a.previous, b = b.previous) {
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
    public static final class PersistentList extends AbstractList<String> {
        public static final PersistentList EMPTY = new PersistentList(null, 1);

        private final @Nullable Chain chain;
        private final int hash;

        private PersistentList(@Nullable Chain chain, int hash) {
            this.chain = chain;
            this.hash = hash;
        }

        public PersistentList with(String element) {
            return new PersistentList(new Chain(chain, element), 31 * hash + element.hashCode());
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
            if (!(other instanceof PersistentList that)) {
                return other instanceof List<?> list && list.equals(Arrays.asList(Chain.elements(chain)));
            }
            if (hash != that.hash || size() != that.size()) {
                return false;
            }
            Chain a = chain;
            for (Chain b = that.chain; a != null && b != null && a != b; a = a.previous, b = b.previous) {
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
