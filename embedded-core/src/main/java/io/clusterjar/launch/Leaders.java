package io.clusterjar.launch;

import io.clusterjar.base.Bytes;
import io.clusterjar.protocol.Args;
import java.util.List;

/**
 * Masters that sentinels watch, as they were before their deployment begins anew.
 *
 * @param masters those that ran
 */
record Leaders(List<Member> masters) {
    static Leaders among(List<Member> members) {
        boolean watched = members.stream().anyMatch(member -> member.kind() == Place.Kind.SENTINEL);
        return new Leaders(members.stream()
                .filter(member -> watched && member.kind() != Place.Kind.SENTINEL && !member.isDown())
                .filter(member -> member.facts().master())
                .toList());
    }

    /**
     * Ends the connections to those who are replicas now, as sentinels do when they demote a master: clients ask the
     * sentinels again then, and would write to a replica for ever otherwise.
     */
    void sendClientsAway() {
        for (Member member : masters) {
            if (!member.beginsAsMaster()) {
                for (String type : List.of("normal", "pubsub")) {
                    var unused = member.administer(Args.of(
                            Bytes.latin1("CLIENT"), Bytes.latin1("KILL"), Bytes.latin1("TYPE"), Bytes.latin1(type)));
                }
            }
        }
    }
}
