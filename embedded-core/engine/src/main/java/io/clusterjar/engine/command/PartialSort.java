package io.clusterjar.engine.command;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * Bentley and McIlroy's quicksort, restricted to the partitions that overlap a range, like Redis' {@code pqsort}. The
 * sort is unstable, so every step must match Redis to return equal elements in the same order.
 */
public final class PartialSort {
    private static final int INSERTION_BELOW = 7;
    private static final int NINTHER_ABOVE = 40;

    private PartialSort() {}

    /** Sorts until the elements in {@code [from, to)} are in their final positions. */
    public static <T> void sort(List<T> list, Comparator<T> order, int from, int to) {
        sort(list, 0, list.size(), order, from, to);
    }

    private static <T> void sort(List<T> list, int begin, int end, Comparator<T> order, int from, int to) {
        int first = begin;
        while (end - first >= INSERTION_BELOW) {
            Collections.swap(list, first, pivot(list, first, end - first, order));
            T pivot = list.get(first);
            int equalLow = first + 1; // Elements equal to the pivot collect at both ends.
            int low = equalLow;
            int high = end - 1;
            int equalHigh = high;
            while (true) {
                for (; low <= high; low++) {
                    int compared = order.compare(list.get(low), pivot);
                    if (compared > 0) {
                        break;
                    }
                    if (compared == 0) {
                        Collections.swap(list, equalLow++, low);
                    }
                }
                for (; low <= high; high--) {
                    int compared = order.compare(list.get(high), pivot);
                    if (compared < 0) {
                        break;
                    }
                    if (compared == 0) {
                        Collections.swap(list, high, equalHigh--);
                    }
                }
                if (low > high) {
                    break;
                }
                Collections.swap(list, low++, high--);
            }
            int less = low - equalLow;
            int greater = equalHigh - high;
            swapRanges(list, first, low, Math.min(equalLow - first, less));
            swapRanges(list, low, end, Math.min(greater, end - equalHigh - 1));
            if (less > 1 && first < to && first + less > from) {
                sort(list, first, first + less, order, from, to);
            }
            if (greater <= 1 || end - greater >= to || end <= from) {
                return;
            }
            first = end - greater;
        }
        for (int i = first + 1; i < end; i++) {
            for (int j = i; j > first && order.compare(list.get(j - 1), list.get(j)) > 0; j--) {
                Collections.swap(list, j, j - 1);
            }
        }
    }

    /** Swaps the {@code count} elements starting at {@code first} with the last {@code count} before {@code end}. */
    private static <T> void swapRanges(List<T> list, int first, int end, int count) {
        for (int i = 0; i < count; i++) {
            Collections.swap(list, first + i, end - count + i);
        }
    }

    private static <T> int pivot(List<T> list, int first, int count, Comparator<T> order) {
        int middle = first + count / 2;
        if (count == INSERTION_BELOW) {
            return middle;
        }
        int low = first;
        int high = first + count - 1;
        if (count > NINTHER_ABOVE) {
            int step = count / 8;
            low = median(list, low, low + step, low + 2 * step, order);
            middle = median(list, middle - step, middle, middle + step, order);
            high = median(list, high - 2 * step, high - step, high, order);
        }
        return median(list, low, middle, high, order);
    }

    private static <T> int median(List<T> list, int a, int b, int c, Comparator<T> order) {
        T first = list.get(a);
        T second = list.get(b);
        T third = list.get(c);
        if (order.compare(first, second) < 0) {
            return order.compare(second, third) < 0 ? b : order.compare(first, third) < 0 ? c : a;
        }
        return order.compare(second, third) > 0 ? b : order.compare(first, third) < 0 ? a : c;
    }
}
