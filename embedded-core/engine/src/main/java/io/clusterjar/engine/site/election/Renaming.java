package io.clusterjar.engine.site.election;

import io.clusterjar.engine.cluster.gossip.NodeIds;
import io.clusterjar.engine.site.rules.Term;
import java.util.HexFormat;
import java.util.List;

/**
 * The new node IDs of the machines that give up the others. All of them map every known ID in the same way, so their
 * terms and promises keep their meaning. The machines that were given up know none of the new IDs, so they accept no
 * gossip, vote or data from these nodes.
 *
 * <pre>
 * 0               12                                24                     40
 * | new short ID  | token, or zeros if given up     | end of the former ID |
 * </pre>
 *
 * @param token 12 digits or lowercase letters, which differ between the sides of a site
 */
public record Renaming(String token) {
    private static final int FIELD_LENGTH = 12;
    private static final int STEM_LENGTH = NodeIds.LENGTH - 2 * FIELD_LENGTH;
    private static final String GIVEN_UP = "0".repeat(FIELD_LENGTH);

    public Renaming {
        if (!token.matches("[0-9a-z]{" + FIELD_LENGTH + "}")) {
            throw new IllegalArgumentException("token=" + token + " needs " + FIELD_LENGTH + " digits or letters");
        }
    }

    /** Returns the renaming that has produced an ID. For a random ID, the result maps no ID to a known one. */
    public static Renaming of(String id) {
        return new Renaming(id.substring(FIELD_LENGTH, 2 * FIELD_LENGTH));
    }

    /** Returns true for the ID under which a node that was given up stays known until it is forgotten. */
    public static boolean isGivenUp(String id) {
        return id.startsWith(GIVEN_UP, FIELD_LENGTH);
    }

    /** Returns the part of an ID that no renaming changes. */
    public static String stemOf(String id) {
        return id.substring(Math.max(0, id.length() - STEM_LENGTH));
    }

    /** Returns the new ID of a node that stays, or else of one that is given up. */
    public String idOf(String formerId, boolean stays) {
        return memberOf(formerId) + (stays ? token : GIVEN_UP) + stemOf(formerId);
    }

    /** Returns the new short ID for a former ID or short ID. */
    public String memberOf(String formerId) {
        long sum = Long.parseLong(Term.memberOf(formerId), Character.MAX_RADIX)
                + Long.parseLong(token, Character.MAX_RADIX);
        return HexFormat.of().toHexDigits(sum, FIELD_LENGTH);
    }

    /** Returns the same term with the new IDs of its members. */
    Term apply(Term term) {
        return new Term(term.origin(), term.ballot(), membersOf(term.members()), membersOf(term.former()));
    }

    private List<String> membersOf(List<String> members) {
        return members.stream().map(this::memberOf).sorted().toList();
    }
}
