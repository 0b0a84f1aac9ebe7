package io.clusterjar.shop;

import java.util.List;
import org.springframework.data.annotation.Id;
import org.springframework.data.redis.core.RedisHash;
import org.springframework.data.redis.core.TimeToLive;
import org.springframework.data.redis.core.index.Indexed;

/** A repository entity with a secondary index and a TTL. */
@RedisHash("cart")
record Cart(
        @Id String id,
        @Indexed String owner,
        List<String> goods,
        @TimeToLive long secondsToLive) {}
