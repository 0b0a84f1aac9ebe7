package io.clusterjar.engine.config;

/**
 * Parses and formats {@code notify-keyspace-events}. The {@code choices} are empty for the classes of Redis 7.2;
 * otherwise their only element lists the letters of the version.
 */
final class EventClasses {
    /** The class letter of each bit, lowest bit first. */
    private static final String LETTERS = "KEg$lshzxetm?dnocaSTIV";

    private static final String REDIS_7_2_LETTERS = "Ag$lshzxeKEtmdn";
    /** The classes that {@code A} includes, if the version has them. */
    private static final String ALL = "g$lshzxetda";
    /** The classes that {@code A} does not include, but that {@code CONFIG GET} omits when it prints {@code A}. */
    private static final String HIDDEN_BY_ALL = "noc";

    private EventClasses() {}

    static int parse(String text, String[] choices) {
        String known = choices.length == 0 ? REDIS_7_2_LETTERS : choices[0];
        int bits = 0;
        for (int i = 0; i < text.length(); i++) {
            char letter = text.charAt(i);
            if (known.indexOf(letter) < 0) {
                throw new InvalidConfigException("Invalid event class character. Use '" + known + "'.");
            }
            for (char member : letter == 'A' ? ALL.toCharArray() : new char[] {letter}) {
                bits |= known.indexOf(member) < 0 ? 0 : 1 << LETTERS.indexOf(member);
            }
        }
        return bits;
    }

    /** Formats the classes as {@code CONFIG GET} does, or with those that it omits if {@code lossless} is true. */
    static String format(int bits, String[] choices, boolean lossless) {
        int all = parse("A", choices);
        if ((bits & all) != all) {
            return letters(bits, ALL + HIDDEN_BY_ALL + "KEmSTIV");
        }
        return "A" + letters(bits, lossless ? "KEmSTIV" + HIDDEN_BY_ALL : "KEmSTIV");
    }

    private static String letters(int bits, String order) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < order.length(); i++) {
            if ((bits >> LETTERS.indexOf(order.charAt(i)) & 1) != 0) {
                text.append(order.charAt(i));
            }
        }
        return text.toString();
    }
}
