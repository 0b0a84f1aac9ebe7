package com.example.till;

import io.clusterjar.edge.EdgeClient;
import java.util.List;
import java.util.Map;
import org.springframework.stereotype.Service;

/** Sells items from the stock that all tills share, and reports each sale to the head office. */
@Service
class Till {
    /** Keeps the ID of a sale for a day. A repeated or refused sale changes no data, so it queues no event. */
    private static final String SELL = """
            if redis.call('EXISTS', KEYS[2]) == 1 then return 'sold' end
            if tonumber(redis.call('GET', KEYS[1]) or '0') < 1 then return 'sold out' end
            redis.call('DECR', KEYS[1])
            redis.call('SET', KEYS[2], '', 'EX', 86400)
            return 'sold'
            """;

    private final EdgeClient redis;

    Till(EdgeClient redis) {
        this.redis = redis;
    }

    void setStock(String item, long count) {
        redis.set(key(item, "stock"), Long.toString(count));
    }

    long stock(String item) {
        String count = redis.get(key(item, "stock"));
        return count == null ? 0 : Long.parseLong(count);
    }

    /** Returns false if the item is sold out. After an exception, repeat the call with the same ID, on any till. */
    boolean sell(String item, String saleId) {
        Object result = redis.withEvent(Map.of("item", item, "sale", saleId))
                .eval(SELL, List.of(key(item, "stock"), key(item, "sale:" + saleId)));
        return "sold".equals(result);
    }

    /** The hash tag puts all keys of an item in one slot, so that one script can use them. */
    private static String key(String item, String name) {
        return "{item:" + item + "}:" + name;
    }
}
