package io.clusterjar.search.text;

import io.clusterjar.engine.command.CommandError;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The languages that have a stemmer. */
public enum Language {
    ARABIC,
    CATALAN,
    DANISH,
    DUTCH,
    ENGLISH,
    FINNISH,
    FRENCH,
    GERMAN,
    GREEK,
    HUNGARIAN,
    INDONESIAN,
    IRISH,
    ITALIAN,
    NORWEGIAN,
    PORTUGUESE,
    ROMANIAN,
    RUSSIAN,
    SPANISH,
    SWEDISH,
    TURKISH;

    /** Redis also accepts these. */
    private static final Set<String> UNSUPPORTED =
            Set.of("armenian", "basque", "chinese", "hindi", "lithuanian", "nepali", "serbian", "tamil", "yiddish");

    /**
     * Returns the language with a name in any case, or null if Redis has none of that name.
     *
     * @throws CommandError if Redis has the language, but this module does not
     */
    public static @Nullable Language of(String name) {
        for (Language language : values()) {
            if (language.name().equalsIgnoreCase(name)) {
                return language;
            }
        }
        String lower = Terms.lowerCase(name);
        if (UNSUPPORTED.contains(lower)) {
            throw new CommandError("LANGUAGE " + lower + " is not supported by clusterjar");
        }
        return null;
    }

    /** Returns the name in lower case, as replies show it. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
