package io.clusterjar.search.text;

import org.apache.commons.codec.language.DoubleMetaphone;

/** Codes that are equal for words that sound alike. */
public final class Phonetics {
    private Phonetics() {}

    /** Returns the primary Double Metaphone code of a word, or an empty string if it has none. */
    public static String encode(String word) {
        String decoded = Terms.decode(word);
        String code = decoded == null ? null : new DoubleMetaphone().doubleMetaphone(decoded);
        return code == null ? "" : code;
    }
}
