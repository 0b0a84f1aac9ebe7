package io.clusterjar.lua.library;

/** The character classes of Lua patterns, in the C locale. */
final class CharacterClasses {
    private static final int LETTER = 1;
    private static final int DIGIT = 2;
    private static final int LOWER = 4;
    private static final int UPPER = 8;
    private static final int BLANK = 16;
    private static final int CONTROL = 32;
    private static final int PUNCTUATION = 64;
    private static final int HEXADECIMAL = 128;
    private static final int ZERO = 256;

    private static final short[] CLASSES = new short[256];
    /** The class bits for each pattern letter, in either case; 0 for a literal character. */
    private static final short[] NAMED = new short[256];

    static {
        for (int c = 0; c < 128; c++) {
            boolean lower = c >= 'a' && c <= 'z';
            boolean upper = c >= 'A' && c <= 'Z';
            boolean digit = isDigit(c);
            int classes = lower ? LETTER | LOWER : upper ? LETTER | UPPER : digit ? DIGIT : 0;
            classes |= Character.digit(c, 16) >= 0 ? HEXADECIMAL : 0;
            classes |= c == ' ' || c >= '\t' && c <= '\r' ? BLANK : 0;
            classes |= c < ' ' || c == 127 ? CONTROL : 0;
            classes |= c > ' ' && c < 127 && !lower && !upper && !digit ? PUNCTUATION : 0;
            CLASSES[c] = (short) classes;
        }
        CLASSES[0] |= ZERO;
        name('a', LETTER);
        name('c', CONTROL);
        name('d', DIGIT);
        name('l', LOWER);
        name('p', PUNCTUATION);
        name('s', BLANK);
        name('u', UPPER);
        name('w', LETTER | DIGIT);
        name('x', HEXADECIMAL);
        name('z', ZERO);
    }

    private CharacterClasses() {}

    private static void name(char letter, int classes) {
        NAMED[letter] = (short) classes;
        NAMED[letter - 'a' + 'A'] = (short) classes;
    }

    static boolean isDigit(int c) {
        return c >= '0' && c <= '9';
    }

    /** Returns true if {@code c} matches {@code %name}. An upper-case name selects the complement. */
    static boolean matches(int c, int name) {
        int classes = NAMED[name];
        return classes == 0 ? name == c : (CLASSES[c] & classes) != 0 == name >= 'a';
    }
}
