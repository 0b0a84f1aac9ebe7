package io.clusterjar.testing.replay;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the list of requests in {@code NAME.txt} whose outcome is known to differ. The list is {@code NAME.accepted},
 * beside the recording. A heading gives a {@link Kind} and a reason, and the line numbers of the requests follow.
 *
 * <pre>
 * unsupported: FT.HYBRID is not implemented.
 * 120 124
 * </pre>
 */
final class AcceptedDifferences {
    enum Kind {
        /** The real server contradicts its documentation or harms its user. */
        DEFECT,
        /** The command or option is refused by name. */
        UNSUPPORTED,
        /** The reply shows internals of the real server, such as memory sizes or an unspecified order. */
        INTERNAL,
        /** The reply should match, and does not. */
        MISMATCH
    }

    private static final Pattern HEADING = Pattern.compile("(defect|unsupported|internal|mismatch): +\\S.*");
    private static final Pattern LINES = Pattern.compile("[0-9 ]+");

    private AcceptedDifferences() {}

    static Path fileOf(Path recording) {
        return recording.resolveSibling(recording.getFileName().toString().replaceFirst("(\\.txt)?$", ".accepted"));
    }

    /** Returns the kind of each listed line. */
    static Map<Integer, Kind> of(Path recording) {
        Path file = fileOf(recording);
        Map<Integer, Kind> accepted = new TreeMap<>();
        Kind kind = null;
        for (String text : Files.exists(file) ? Recording.lines(file) : List.<String>of()) {
            Matcher heading = HEADING.matcher(text);
            if (heading.matches()) {
                kind = Kind.valueOf(heading.group(1).toUpperCase(Locale.ROOT));
            } else if (kind != null && !text.isBlank() && LINES.matcher(text).matches()) {
                for (String line : text.strip().split(" +", -1)) {
                    accepted.put(Integer.parseInt(line), kind);
                }
            } else if (!text.isBlank()) {
                throw new IllegalArgumentException(file + ": expected line numbers after a heading such as"
                        + " 'defect|unsupported|internal|mismatch: reason', found '" + text + "'");
            }
        }
        return accepted;
    }
}
