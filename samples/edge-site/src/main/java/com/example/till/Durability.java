package com.example.till;

import io.clusterjar.edge.EdgeRedisBuilder;
import io.clusterjar.spring.EdgeRedisCustomizer;
import org.springframework.stereotype.Component;

/** The options on which the till's guarantee depends. They are code, so that the tests can apply the same ones. */
@Component
class Durability implements EdgeRedisCustomizer {
    @Override
    public void customize(EdgeRedisBuilder builder) {
        builder.replicas(2); // each of the three machines has all data
        builder.confirmReplies(true); // a reply waits until two of them have fsynced the write
    }
}
