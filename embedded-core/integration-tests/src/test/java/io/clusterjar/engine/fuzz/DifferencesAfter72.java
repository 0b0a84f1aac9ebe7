package io.clusterjar.engine.fuzz;

import static io.clusterjar.testing.RealServer.REDIS_7_0;
import static io.clusterjar.testing.RealServer.REDIS_7_2;
import static io.clusterjar.testing.RealServer.REDIS_8_0;
import static io.clusterjar.testing.RealServer.VALKEY_8_1;

import io.clusterjar.engine.util.Bytes;
import io.clusterjar.testing.RealServer;
import io.clusterjar.testing.RespText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Differences between Redis 7.2, which the embedded node implements, and other servers, beyond those in
 * {@link DifferencesOf70} and {@link KnownDifferences}. The fuzzer tolerates some, and skips the requests after which
 * the data would diverge.
 */
final class DifferencesAfter72 {
    /**
     * Skipped for Redis 8 and Valkey: the XREAD ID {@code +}, and negative range offsets, which by mistake count from
     * the end since 7.4 (redis/redis#12450, #14043).
     */
    private static final Pattern SKIPPED = regex("XREAD.* \\+( .*)?|ZR.* LIMIT -[0-9].*");

    /** Since 7.2, LSET truncates its index to 32 bits, which can bring it into range (redis/redis#11303, #15402). */
    private static final Pattern SKIPPED_FOR_70 = regex("LSET \\S+ -?[0-9]{10,} .*");

    /**
     * Sent only to 7.2: an {@code ENTRIESREAD} above the number of added entries. 7.2.6 corrects some cases
     * (redis/redis#13338), 8.0 more, and the other servers none.
     */
    private static final Pattern ENTRIES_READ = regex(".*\\bENTRIESREAD\\b.*");

    /**
     * Redis 8 parses numbers with another library. It rejects hexadecimal, leading spaces, overflow to infinity and an
     * empty SCAN cursor.
     */
    private static final Pattern SKIPPED_FOR_REDIS = regex(".*(\\b0x|\" [0-9]|1e400).*|SCAN \"\\\\x00\".*");

    /** Redis 8 blocks the client during a background flush, which delays its next requests. */
    private static final Pattern SKIPPED_FOR_OTHER_REDIS_CLIENTS = regex("FLUSH(DB|ALL)\\b.*");

    /** Valkey immediately expires a key that is set with a past time, and rejects unknown types in SCAN. */
    private static final Pattern SKIPPED_FOR_VALKEY = regex("(SET|GETEX|RESTORE) .* (EXAT|PXAT|ABSTTL).*"
            + "|P?EXPIRE(AT)? \\S+ (-\\d+|[0-9]{1,12})\\b.*|SCAN .*\\bTYPE\\b.*");

    private static final double COORDINATE_TOLERANCE = 1e-13;

    private DifferencesAfter72() {}

    private static Pattern regex(String pattern) {
        return Pattern.compile(pattern, Pattern.CASE_INSENSITIVE | Pattern.DOTALL);
    }

    /** Returns the steps that can be compared with {@code server}. */
    static List<Step> comparableSteps(RealServer server, List<Step> steps) {
        if (server == REDIS_7_2) {
            return steps;
        }
        List<Step> kept = new ArrayList<>();
        boolean[] queueing = new boolean[ServerUnderTest.CLIENTS];
        for (Step step : steps) {
            String command = step.isDrain() ? "" : Bytes.text(step.args()[0]).toUpperCase(Locale.ROOT);
            boolean abortsTransaction = queueing[step.client()] && (command.equals("MULTI") || command.equals("WATCH"));
            if (isSkipped(server, step) || (server == VALKEY_8_1 && abortsTransaction)) {
                continue; // since 8.1, Valkey aborts a transaction on a nested MULTI or WATCH
            }
            queueing[step.client()] = switch (command) {
                case "MULTI" -> true;
                case "EXEC", "DISCARD", "RESET" -> queueing[step.client()] && step.args().length > 1;
                default -> queueing[step.client()];
            };
            kept.add(step);
        }
        return kept;
    }

    private static boolean isSkipped(RealServer server, Step step) {
        if (step.isDrain()) {
            return false;
        }
        String line = RespText.line(step.args());
        if (ENTRIES_READ.matcher(line).matches()) {
            return true;
        }
        if (server == REDIS_7_0) {
            return SKIPPED_FOR_70.matcher(line).matches();
        }
        Pattern serverSpecific = server == REDIS_8_0 ? SKIPPED_FOR_REDIS : SKIPPED_FOR_VALKEY;
        if (server == REDIS_8_0
                && step.client() != 0
                && SKIPPED_FOR_OTHER_REDIS_CLIENTS.matcher(line).matches()) {
            return true;
        }
        return SKIPPED.matcher(line).matches() || serverSpecific.matcher(line).matches();
    }

    /** Returns true if the two replies differ in a known way. */
    static boolean tolerates(RealServer server, Step step, byte[] real, byte[] embedded) {
        if (server == REDIS_7_2 || step.isDrain()) {
            return false;
        }
        return DifferencesOf70.tolerates(step, real, embedded)
                || (server == REDIS_8_0 && nearlySameNumbers(real, embedded))
                || KnownDifferences.tolerates(
                        server, RespText.line(step.args()), RespText.show(real), RespText.show(embedded));
    }

    /** Redis 8 prints coordinates in their shortest form; earlier versions print 17 decimal places. */
    static boolean nearlySameNumbers(byte[] real, byte[] embedded) {
        List<String> a = Replies.parts(real);
        List<String> b = Replies.parts(embedded);
        boolean same = a.size() == b.size();
        for (int i = 0; same && i < a.size(); i++) {
            same = a.get(i).equals(b.get(i)) || nearlySame(a.get(i), b.get(i));
        }
        return same;
    }

    private static boolean nearlySame(String real, String embedded) {
        if (real.charAt(0) != embedded.charAt(0) || (real.charAt(0) != '$' && real.charAt(0) != ',')) {
            return false;
        }
        try {
            double a = Double.parseDouble(real.substring(1));
            double b = Double.parseDouble(embedded.substring(1));
            return Math.abs(a - b) < COORDINATE_TOLERANCE;
        } catch (NumberFormatException e) {
            return false;
        }
    }

    /** Returns true if the two pushed messages differ in a known way. */
    static boolean toleratesMessage(RealServer server, byte[] real, byte[] embedded) {
        return server != REDIS_7_2 && DifferencesOf70.toleratesMessage(real, embedded);
    }

    /** Returns true if the two propagated commands differ in a known way. */
    static boolean toleratesPropagation(RealServer server, String real, String embedded) {
        return server != REDIS_7_2
                && (DifferencesOf70.toleratesPropagation(real, embedded)
                        || (server == VALKEY_8_1
                                && real.replace(": UNLINK ", ": DEL ").equals(embedded)));
    }

    /**
     * Removes the XGROUP SETID that, since 7.4, is propagated after each XREADGROUP without NOACK (redis/redis#12898).
     */
    static List<String> filterPropagated(RealServer server, List<String> sent) {
        return server == REDIS_7_2
                ? sent
                : sent.stream()
                        .filter(command -> !command.matches("[0-9]+: XGROUP SETID .* ENTRIESREAD .*"))
                        .toList();
    }

    /** Returns true if the server formats scores differently in sorted set digests. */
    static boolean digestsScoresDifferently(RealServer server) {
        return server == REDIS_7_0;
    }
}
