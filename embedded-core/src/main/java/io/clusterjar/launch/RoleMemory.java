package io.clusterjar.launch;

import io.clusterjar.net.Address;
import io.clusterjar.node.RedisNode;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A monitor that also tracks a node's master, so that the next incarnation starts in the same role. */
final class RoleMemory implements Watch {
    private final Member member;
    private final RedisNode node;
    private final Watch inner;
    private @Nullable Address master;

    RoleMemory(Member member, RedisNode node, Watch inner) {
        this.member = member;
        this.node = node;
        this.inner = inner;
    }

    @Override
    public void look() {
        inner.look();
        Address now = node.master();
        if (!Objects.equals(now, master)) {
            master = now;
            member.remember(now);
        }
    }

    @Override
    public void tellAll() {
        inner.tellAll();
        master = node.master();
        member.remember(master);
    }
}
