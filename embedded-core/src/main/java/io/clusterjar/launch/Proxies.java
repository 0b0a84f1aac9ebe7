package io.clusterjar.launch;

import io.clusterjar.persistence.MemoryDisk;
import io.clusterjar.runtime.World;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The proxies in front of a deployment's nodes. Callable from any thread except a node's own. */
public final class Proxies {
    private final World world;
    private final Lives lives;
    private final List<Member> present = new CopyOnWriteArrayList<>();

    Proxies(World world, Lives lives) {
        this.world = world;
        this.lives = lives;
    }

    /** Returns the proxies in the order in which they were opened. */
    public List<Member> present() {
        return present;
    }

    /**
     * Starts a proxy.
     *
     * @throws UncheckedIOException if a port is in use; nothing is left running
     */
    public Member open(Place place) {
        Member member = new Member(Member.NOT_PLANNED, place, new MemoryDisk(place.name(), world.memory()));
        world.atSafepoint(() -> {
            lives.bring(member);
            present.add(member);
            member.start();
        });
        return member;
    }

    /** Stops and removes a proxy. */
    public void dismiss(Member proxy) {
        world.atSafepoint(() -> {
            if (present.remove(proxy)) {
                lives.stop(proxy, false);
                proxy.wipe();
                proxy.disk().close();
            }
        });
    }

    /** Resets all proxies. Called at a safepoint. */
    void beginAnew() {
        present.forEach(this::beginAnew);
    }

    private void beginAnew(Member proxy) {
        proxy.clock().forgetDrift();
        if (!proxy.isDown()) {
            proxy.resident().beginAnew(proxy.place().config());
            return;
        }
        try {
            lives.bring(proxy);
        } catch (UncheckedIOException e) { // its port was taken while it was down
            dismiss(proxy);
            return;
        }
        proxy.start();
    }
}
