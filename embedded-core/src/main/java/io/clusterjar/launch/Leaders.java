package io.clusterjar.launch;

import io.clusterjar.base.Bytes;
import io.clusterjar.protocol.Args;
import java.util.List;

/** The running masters that sentinels monitor, captured before a reset. */
record Leaders(List<Member> masters) {
    static Leaders among(List<Member> members) {
        boolean watched = members.stream().anyMatch(member -> member.kind() == Place.Kind.SENTINEL);
        return new Leaders(members.stream()
                .filter(member -> watched && member.kind() != Place.Kind.SENTINEL && !member.isDown())
                .filter(member -> member.facts().master())
                .toList());
    }

    /**
     * Disconnects the clients of masters that the reset has demoted, as Sentinel does. Otherwise they would keep
     * writing to a replica instead of querying the sentinels again.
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
