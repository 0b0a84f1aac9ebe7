package io.clusterjar.search.index;

import io.clusterjar.search.schema.Schema;
import io.clusterjar.search.words.Dictionaries;
import io.clusterjar.search.words.Synonyms;
import java.util.SortedMap;
import java.util.TreeMap;

/** The schemas, synonyms, aliases and dictionaries of a node. */
final class Definitions {
    record Definition(Schema schema, Synonyms synonyms) {}

    final SortedMap<String, Definition> indexes = new TreeMap<>();
    final SortedMap<String, String> aliases = new TreeMap<>();
    final Dictionaries dictionaries = new Dictionaries();
}
