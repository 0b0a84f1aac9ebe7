package io.clusterjar.lua.library;

import io.clusterjar.lua.value.LuaCall;
import io.clusterjar.lua.value.LuaFunction;
import io.clusterjar.lua.value.LuaString;
import io.clusterjar.lua.value.LuaTable;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * One call of {@code table.sort}. Scripts can observe the comparisons and the order of equal values, so this is Lua's
 * own quicksort: a median-of-three pivot, with the smaller partition sorted first.
 */
final class TableSort {
    private static final int COMPARISONS_PER_BATCH = 256;

    private final LuaCall call;
    private final LuaTable table;
    private final int length;
    private final @Nullable LuaFunction comparator;
    private int comparisons;

    TableSort(LuaCall call) {
        this.call = call;
        table = call.table(1);
        length = table.length();
        comparator = call.has(2) ? call.function(2) : null;
    }

    void sort() {
        if (comparator != null || !trySortHomogeneous()) {
            sort(1, length);
        }
        call.returns();
    }

    /**
     * Sorts with the JDK when the algorithm is unobservable: only strings, or only numbers other than NaN and -0.
     * Otherwise returns false and changes nothing.
     */
    private boolean trySortHomogeneous() {
        Object first = table.get(1);
        if (length < 2 || !(first instanceof LuaString || first instanceof Double)) {
            return false;
        }
        call.trackAllocation(length * (long) Long.BYTES);
        call.consumeSteps(length);
        if (first instanceof LuaString) {
            LuaString[] texts = new LuaString[length];
            for (int i = 0; i < length; i++) {
                if (!(table.get(i + 1) instanceof LuaString text)) {
                    return false;
                }
                texts[i] = text;
            }
            Arrays.sort(texts);
            for (int i = 0; i < length; i++) {
                table.set(i + 1, texts[i]);
            }
            return true;
        }
        Double[] numbers = new Double[length];
        for (int i = 0; i < length; i++) {
            if (!(table.get(i + 1) instanceof Double number) || number.isNaN() || number == 0 && 1 / number < 0) {
                return false;
            }
            numbers[i] = number;
        }
        Arrays.sort(numbers);
        for (int i = 0; i < length; i++) {
            table.set(i + 1, numbers[i]);
        }
        return true;
    }

    private boolean isLess(@Nullable Object a, @Nullable Object b) {
        if (++comparisons == COMPARISONS_PER_BATCH) {
            comparisons = 0;
            call.consumeSteps(COMPARISONS_PER_BATCH);
        }
        return comparator == null ? call.isLess(a, b) : LuaCall.isTrue(LuaCall.first(call.invoke(comparator, a, b)));
    }

    /** Swaps two elements if they are out of order. */
    private void swapIfOutOfOrder(int low, int high) {
        Object a = table.get(low);
        Object b = table.get(high);
        if (isLess(b, a)) {
            table.set(low, b);
            table.set(high, a);
        }
    }

    private void sort(int from, int to) {
        int low = from;
        int high = to;
        while (low < high) {
            swapIfOutOfOrder(low, high);
            if (high - low == 1) {
                return;
            }
            int middle = (low + high) >>> 1;
            Object pivot = table.get(middle);
            Object first = table.get(low);
            if (isLess(pivot, first)) {
                table.set(middle, first);
                table.set(low, pivot);
            } else {
                swapIfOutOfOrder(middle, high);
            }
            if (high - low == 2) {
                return;
            }
            int pivotIndex = partition(low, high, middle);
            if (pivotIndex - low < high - pivotIndex) {
                sort(low, pivotIndex - 1);
                low = pivotIndex + 1;
            } else {
                sort(pivotIndex + 1, high);
                high = pivotIndex - 1;
            }
        }
    }

    /** Partitions around the middle element and returns its final index. */
    private int partition(int low, int high, int middle) {
        Object pivot = table.get(middle);
        table.set(middle, table.get(high - 1));
        table.set(high - 1, pivot);
        int i = low;
        int j = high - 1;
        while (true) {
            Object left = table.get(++i);
            while (isLess(left, pivot)) {
                checkOrder(i <= high);
                left = table.get(++i);
            }
            Object right = table.get(--j);
            while (isLess(pivot, right)) {
                checkOrder(j >= low);
                right = table.get(--j);
            }
            if (j < i) {
                break;
            }
            table.set(i, right);
            table.set(j, left);
        }
        Object last = table.get(high - 1);
        table.set(high - 1, table.get(i));
        table.set(i, last);
        return i;
    }

    private void checkOrder(boolean inBounds) {
        if (!inBounds) {
            throw call.error("invalid order function for sorting");
        }
    }
}
