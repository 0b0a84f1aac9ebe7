package io.clusterjar.fuzz;

import io.clusterjar.base.Bytes;
import io.clusterjar.testing.RespText;
import java.util.List;
import java.util.Locale;

/**
 * Differences between Redis 7.0 and 7.2 that the fuzzer tolerates. It never generates these cases, in which the data
 * would diverge:
 *
 * <ul>
 *   <li>XCLAIM, XAUTOCLAIM and a blocking XREADGROUP for an unknown consumer: 7.2 always creates the consumer.
 *   <li>XSETID with an ID below a deleted one: 7.2 rejects it.
 *   <li>A transaction that fills two keys on which one client is blocked: 7.2 re-executes the command and serves its
 *       first key, whereas 7.0 serves the key that was filled first.
 *   <li>Lexicographic ranges over different scores: the order is unspecified.
 * </ul>
 *
 * <p>It also avoids changes that Redis does not replicate faithfully, on which embedded replicas diverge in the same
 * way: a BITFIELD that fails on overflow after extending the string, a PFADD that detects corruption after a change,
 * and negative zero scores in small sorted sets.
 */
final class DifferencesOf70 {
    private DifferencesOf70() {}

    /** Returns true if the two replies differ in a known way. */
    static boolean excuses(Step step, byte[] theirs, byte[] ours) {
        if (step.isGathering()) {
            return false;
        }
        String command = Bytes.text(step.words()[0]).toUpperCase(Locale.ROOT);
        boolean anyOrder = step.check() == Comparison.UNORDERED || step.check() == Comparison.PACKED;
        return (showsScores(command) && (anyOrder ? sameNumbersInAnyOrder(theirs, ours) : sameNumbers(theirs, ours)))
                || excuses(command, RespText.show(theirs), RespText.show(ours));
    }

    private static boolean showsScores(String command) {
        return command.startsWith("Z")
                || command.startsWith("BZ")
                || command.startsWith("GEO")
                || command.equals("EXEC");
    }

    /** Returns true if the two pushed messages differ in a known way. */
    static boolean excusesMessage(byte[] theirs, byte[] ours) {
        return sameNumbers(theirs, ours) || groupHasGone(RespText.show(theirs), RespText.show(ours));
    }

    /** Returns true if the two propagated commands differ in a known way. */
    static boolean excusesPropagation(String theirs, String ours) {
        return servedMove(theirs, ours) || setAtMillisecond(theirs, ours);
    }

    /** Since 7.2, a SET with PXAT is propagated verbatim. Before, its other options were dropped. */
    private static boolean setAtMillisecond(String theirs, String ours) {
        return theirs.matches("[0-9]+: SET .* PXAT [0-9]+")
                && ours.matches("(?i)[0-9]+: SET .* PXAT [0-9]+.*")
                && ours.split(" ")[2].equals(theirs.split(" ")[2])
                && ours.contains(theirs.substring(theirs.lastIndexOf(' ') + 1));
    }

    /** 7.0 propagates an unblocked BLMOVE with lower-case directions. 7.2 uses the client's arguments. */
    private static boolean servedMove(String theirs, String ours) {
        return theirs.matches("[0-9]+: LMOVE .* (left|right) (left|right)") && theirs.equalsIgnoreCase(ours);
    }

    /** Since 7.2, a blocked XREADGROUP is re-executed when its group is removed, and returns the ordinary error. */
    private static boolean groupHasGone(String theirs, String ours) {
        return (theirs.startsWith("-UNBLOCKED the stream key no longer exists")
                        || theirs.startsWith("-NOGROUP the consumer group this client was blocked on no longer exists"))
                && (ours.startsWith("-NOGROUP No such key") || ours.startsWith("-WRONGTYPE"));
    }

    private static boolean excuses(String command, String theirs, String ours) {
        return encoding(command, theirs, ours)
                || timeout(theirs, ours)
                || unbalanced(theirs, ours)
                || rank(command, theirs, ours)
                || leastRank(command, ours);
    }

    /** Since 7.2, LPOS rejects a rank of {@code Long.MIN_VALUE}, which cannot be negated. */
    private static boolean leastRank(String command, String ours) {
        return command.equals("LPOS") && ours.startsWith("-ERR value is out of range, value must between");
    }

    /** In 7.0, a timeout that is too large overflows to a negative value. */
    private static boolean timeout(String theirs, String ours) {
        return theirs.startsWith("-ERR timeout is negative") && ours.startsWith("-ERR timeout is out of range");
    }

    /** In 7.0, the XREADGROUP error names XREAD and its ID symbol. */
    private static boolean unbalanced(String theirs, String ours) {
        return theirs.startsWith("-ERR Unbalanced XREAD list") && ours.startsWith("-ERR Unbalanced 'xread");
    }

    /** ZRANK and ZREVRANK accept WITHSCORE since 7.2. */
    private static boolean rank(String command, String theirs, String ours) {
        return (command.equals("ZRANK") || command.equals("ZREVRANK"))
                && theirs.startsWith("-ERR wrong number of arguments")
                && (ours.startsWith("-ERR syntax error") || ours.startsWith("-WRONGTYPE"));
    }

    /**
     * Since 7.2, small lists and small sets of strings are listpacks. The initial encoding of a set, sorted set or hash
     * also depends on the number of elements to add.
     */
    private static boolean encoding(String command, String theirs, String ours) {
        return command.equals("OBJECT")
                && ((theirs.contains("quicklist") || theirs.contains("hashtable") || theirs.contains("intset"))
                                && (ours.contains("listpack") || ours.contains("hashtable"))
                        || (theirs.contains("listpack") && (ours.contains("skiplist") || ours.contains("hashtable"))));
    }

    /** 7.0 prints scores and coordinates with 17 digits, and 7.2 in their shortest form. */
    static boolean sameNumbers(byte[] theirs, byte[] ours) {
        List<String> a = Replies.parts(theirs);
        List<String> b = Replies.parts(ours);
        boolean same = a.size() == b.size();
        for (int i = 0; same && i < a.size(); i++) {
            same = a.get(i).equals(b.get(i)) || sameNumber(a.get(i), b.get(i));
        }
        return same;
    }

    private static boolean sameNumbersInAnyOrder(byte[] theirs, byte[] ours) {
        return numbersInOrder(theirs).equals(numbersInOrder(ours));
    }

    private static List<String> numbersInOrder(byte[] reply) {
        List<String> parts = Replies.parts(reply);
        parts.replaceAll(part -> part.matches("[$,][-+0-9.e]{5,}") ? number(part) : part);
        parts.sort(null);
        return parts;
    }

    private static String number(String part) {
        try {
            return part.charAt(0) + Double.toString(Double.parseDouble(part.substring(1)));
        } catch (NumberFormatException e) {
            return part;
        }
    }

    private static boolean sameNumber(String theirs, String ours) {
        char type = theirs.charAt(0);
        if (type != ours.charAt(0) || (type != '$' && type != ',') || Math.max(theirs.length(), ours.length()) < 5) {
            return false;
        }
        try {
            return Double.parseDouble(theirs.substring(1)) == Double.parseDouble(ours.substring(1));
        } catch (NumberFormatException e) {
            return false;
        }
    }
}
