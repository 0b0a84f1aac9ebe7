package com.example;

import static org.junit.Assert.assertEquals;

import org.junit.Rule;
import org.junit.Test;

/** One test fails on purpose. OtherFrameworksTest checks the report. */
public class JUnit4ReportTest {
    @Rule
    public final RedisClusterRule redis = new RedisClusterRule();

    @Test
    public void shouldStoreTheCart() {
        assertEquals("OK", redis.cluster.masterOf("cart:42").execute("SET", "cart:42", "book"));
    }

    @Test
    public void shouldFail() {
        redis.cluster.node("node-1").crash();
        throw new AssertionError("on purpose");
    }
}
