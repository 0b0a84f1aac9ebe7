package io.clusterjar.check;

import io.clusterjar.Backstage;
import io.clusterjar.ClusterNode;
import io.clusterjar.launch.Member;
import io.clusterjar.net.Address;
import io.clusterjar.node.RedisNode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A node that is running or paused. */
record Living(String name, RedisNode node, boolean runs) {
    private static final int SHORT_ID_CHARS = 8;

    static List<Living> of(Scene scene) {
        List<Living> living = new ArrayList<>();
        for (ClusterNode place : scene.deployment().nodes()) {
            Member member = Backstage.of(place, Member.class);
            if (member.state() != Member.State.DOWN) {
                living.add(new Living(member.name(), member.node(), isAwake(member)));
            }
        }
        return living;
    }

    /** Looks up one node without touching the others, so that it is safe on that node's event loop. */
    static @Nullable Living named(Scene scene, String name) {
        for (ClusterNode place : scene.deployment().nodes()) {
            Member member = Backstage.of(place, Member.class);
            if (member.name().equals(name) && member.state() != Member.State.DOWN) {
                return new Living(name, member.node(), isAwake(member));
            }
        }
        return null;
    }

    /** Returns false for a paused or sleeping node, which has not finished its iteration. */
    private static boolean isAwake(Member member) {
        return member.state() == Member.State.RUNNING && !member.isAsleep();
    }

    /** Returns the name of the node with an ID, or an ID prefix if that node is down. */
    static String nameOf(Scene scene, String id) {
        return of(scene).stream()
                .filter(living -> living.node().id().equals(id))
                .findFirst()
                .map(Living::name)
                .orElseGet(() -> "(" + id.substring(0, Math.min(SHORT_ID_CHARS, id.length())) + ")");
    }

    static @Nullable Living at(List<Living> all, @Nullable Address address) {
        return all.stream()
                .filter(living -> living.node().address().equals(address))
                .findFirst()
                .orElse(null);
    }
}
