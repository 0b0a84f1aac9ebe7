package com.example;

import static org.testng.Assert.assertEquals;

import org.testng.annotations.Test;

/** One test fails on purpose. OtherFrameworksTest checks the report. */
public class TestNgReportTest extends RedisTestBase {
    @Test
    public void shouldStoreTheCart() {
        assertEquals(cluster.masterOf("cart:42").execute("SET", "cart:42", "book"), "OK");
    }

    @Test
    public void shouldFail() {
        cluster.node("node-1").crash();
        throw new AssertionError("on purpose");
    }
}
