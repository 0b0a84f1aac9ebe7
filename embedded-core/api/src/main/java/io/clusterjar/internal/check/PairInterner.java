package io.clusterjar.internal.check;

import java.util.Arrays;

/** Numbers pairs of a group and a string consecutively from 0, without boxing. */
public final class PairInterner {
    private static final int INITIAL_CAPACITY = 1 << 10;
    private static final int ABSENT = -1;

    private int[] table = new int[INITIAL_CAPACITY];
    private int[] groups = new int[INITIAL_CAPACITY];
    private int[] hashes = new int[INITIAL_CAPACITY];
    private String[] texts = new String[INITIAL_CAPACITY];
    private int size;

    public PairInterner() {
        Arrays.fill(table, ABSENT);
    }

    public int size() {
        return size;
    }

    public String text(int id) {
        return texts[id];
    }

    public int group(int id) {
        return groups[id];
    }

    public int intern(int group, String text) {
        int hash = mix(group, text);
        int mask = table.length - 1;
        int index = hash & mask;
        while (table[index] != ABSENT) {
            int found = table[index];
            if (hashes[found] == hash && groups[found] == group && texts[found].equals(text)) {
                return found;
            }
            index = (index + 1) & mask;
        }
        return add(group, text, hash, index);
    }

    private static int mix(int group, String text) {
        int hash = (text.hashCode() ^ group * 0x9E3779B9) * 0x85EBCA6B;
        return hash ^ hash >>> 15;
    }

    private int add(int group, String text, int hash, int index) {
        if (size == texts.length) {
            groups = Arrays.copyOf(groups, size * 2);
            hashes = Arrays.copyOf(hashes, size * 2);
            texts = Arrays.copyOf(texts, size * 2);
        }
        groups[size] = group;
        hashes[size] = hash;
        texts[size] = text;
        table[index] = size;
        size++;
        if (size * 2 > table.length) {
            rehash(table.length * 2);
        }
        return size - 1;
    }

    private void rehash(int capacity) {
        int[] newTable = new int[capacity];
        Arrays.fill(newTable, ABSENT);
        for (int i = 0; i < size; i++) {
            int index = hashes[i] & capacity - 1;
            while (newTable[index] != ABSENT) {
                index = (index + 1) & capacity - 1;
            }
            newTable[index] = i;
        }
        table = newTable;
    }
}
