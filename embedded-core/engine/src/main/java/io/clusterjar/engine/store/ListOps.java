package io.clusterjar.engine.store;

import io.clusterjar.engine.profile.RdbDialect;

/** The operations on lists. */
final class ListOps implements TypeOps<ListValue> {
    static final ListOps INSTANCE = new ListOps();

    @Override
    public int rdbType(ListValue list, RdbDialect dialect) {
        return RdbType.LIST_QUICKLIST_2;
    }

    @Override
    public void writeRdb(ListValue list, RdbDialect dialect, RdbEncoder out) {
        out.length(list.nodeCount());
        for (ListNode node = list.head(); node != null; node = node.next) {
            out.length(RdbType.CONTAINER_PACKED);
            out.listpack(node.readable());
        }
    }

    @Override
    public void rewriteAof(ListValue list, byte[] key, CommandSink out) {
        list.forEachWhile(element -> out.element("RPUSH", element));
    }

    @Override
    public void digest(ListValue list, Digest digest) {
        digest.mix(1);
        list.forEachWhile(element -> {
            digest.mix(element);
            return true;
        });
    }

    @Override
    public long memoryUsage(ListValue list, long samples) {
        if (list.encoding().equals("listpack")) {
            return RedisSizes.packed(list.head().lengthBytes());
        }
        long sampled = 0;
        long count = 0;
        for (ListNode node = list.head(); node != null && count < samples; node = node.next) {
            sampled += RedisSizes.QUICKLIST_NODE + RedisSizes.allocated(node.lengthBytes());
            count++;
        }
        return RedisSizes.OBJECT + RedisSizes.QUICKLIST + RedisSizes.scaled(sampled, count, list.nodeCount());
    }

    @Override
    public long freeEffort(ListValue list) {
        return list.nodeCount();
    }
}
