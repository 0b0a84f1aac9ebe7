package io.clusterjar.engine.cluster.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class NodeIdIndexTest {
    private static final int OFFSET = 3;

    private final NodeCheckSchedule schedule = new NodeCheckSchedule();
    private final NodeIdIndex index = new NodeIdIndex();

    private KnownNode node(String id) {
        return new KnownNode(id, "", NodeFlag.MASTER, 0, schedule);
    }

    private static String id(String prefix, int number) {
        return String.format("%s%032d", prefix, number);
    }

    private @Nullable KnownNode[] find(List<String> ids) {
        byte[] packet = new byte[OFFSET + ids.size() * BusCodec.GOSSIP_BYTES];
        for (int i = 0; i < ids.size(); i++) {
            byte[] id = ids.get(i).getBytes(StandardCharsets.ISO_8859_1);
            System.arraycopy(id, 0, packet, OFFSET + i * BusCodec.GOSSIP_BYTES, id.length);
        }
        @Nullable KnownNode[] found = new KnownNode[ids.size()];
        index.findAll(packet, OFFSET, ids.size(), found);
        return found;
    }

    @Test
    void shouldFindEachNodeWhenIdsShareAPrefix() {
        List<KnownNode> nodes = new ArrayList<>();
        List<String> ids = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            ids.add(id(i % 3 == 0 ? "aaaaaaaa" : String.format("%08x", i * 7919), i));
            nodes.add(node(ids.get(i)));
        }
        index.rebuild(nodes);

        assertThat(find(ids)).containsExactlyElementsOf(nodes);
    }

    @Test
    void shouldFindNoNodeWhenOnlyThePrefixMatches() {
        KnownNode known = node(id("aaaaaaaa", 1));
        index.rebuild(List.of(known));

        assertThat(find(List.of(id("aaaaaaaa", 2), id("aaaaaaaa", 1), id("bbbbbbbb", 1))))
                .containsExactly(null, known, null);
    }

    @Test
    void shouldDropOldNodesWhenRebuilt() {
        KnownNode gone = node(id("aaaaaaaa", 1));
        KnownNode stays = node(id("bbbbbbbb", 2));
        index.rebuild(List.of(gone, stays));
        index.rebuild(List.of(stays));

        assertThat(find(List.of(gone.id(), stays.id()))).containsExactly(null, stays);
    }
}
