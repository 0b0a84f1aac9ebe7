package io.clusterjar.search.text;

import io.clusterjar.engine.util.Bytes;
import java.util.EnumMap;
import java.util.Map;
import opennlp.tools.stemmer.snowball.SnowballStemmer;

/** The Snowball stemmers of one node, created on first use. They have state, so only the node's thread uses them. */
public final class Stemmers {
    private final Map<Language, SnowballStemmer> stemmers = new EnumMap<>(Language.class);

    /** Returns the stem of a word in lower case. A word that is very long or not UTF-8 is its own stem. */
    public String stem(Language language, String word) {
        String decoded = word.length() > Terms.MAX_ANALYZED_BYTES ? null : Terms.decode(word);
        if (decoded == null) {
            return word;
        }
        SnowballStemmer stemmer = stemmers.computeIfAbsent(
                language, unused -> new SnowballStemmer(SnowballStemmer.ALGORITHM.valueOf(language.name())));
        String stem = stemmer.stem(decoded).toString();
        return stem.isEmpty() || stem.equals(decoded) ? word : Bytes.toByteString(stem);
    }
}
