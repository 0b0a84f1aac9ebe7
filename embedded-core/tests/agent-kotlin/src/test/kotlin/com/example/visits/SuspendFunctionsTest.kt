package com.example.visits

import io.clusterjar.EmbeddedCluster
import io.clusterjar.agent.SimulatedApplication
import io.clusterjar.junit5.RedisCluster
import io.clusterjar.junit5.SimulatedCluster
import kotlinx.coroutines.yield
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.AfterEach
import org.junit.jupiter.api.BeforeEach
import org.junit.jupiter.api.Test
import org.junit.jupiter.params.ParameterizedTest
import org.junit.jupiter.params.provider.ValueSource
import org.junit.platform.engine.TestExecutionResult
import org.junit.platform.engine.discovery.DiscoverySelectors.selectClass
import org.junit.platform.testkit.engine.EngineTestKit

class SuspendFunctionsTest {
    class SuspendingMethod {
        @SimulatedApplication(Visits::class, properties = ["page=home"], seeds = "1")
        suspend fun pause() = yield()
    }

    abstract class PlainMethod {
        @SimulatedApplication(Visits::class, properties = ["page=home"], seeds = "1")
        fun visit() = Unit
    }

    class SuspendingBeforeEach : PlainMethod() {
        @BeforeEach
        suspend fun pause() = yield()
    }

    class SuspendingAfterEach : PlainMethod() {
        @AfterEach
        suspend fun pause() = yield()
    }

    @ParameterizedTest
    @ValueSource(classes = [SuspendingMethod::class, SuspendingBeforeEach::class, SuspendingAfterEach::class])
    fun shouldRefuseWithTheRemedyWhenAnApplicationIsSimulated(example: Class<*>) {
        val events =
            EngineTestKit
                .engine("junit-jupiter")
                .selectors(selectClass(example))
                .execute()
                .allEvents()

        val result =
            events
                .failed()
                .list()
                .single()
                .getRequiredPayload(TestExecutionResult::class.java)
        assertThat(result.throwable.get()).hasMessageContainingAll("pause() is a suspend function", "runBlocking<Unit>")
    }

    @Test
    @RedisCluster
    suspend fun shouldRunWithACluster(cluster: EmbeddedCluster) = assertServes(cluster)

    @SimulatedCluster(seeds = "1")
    suspend fun shouldRunWithASimulatedCluster(cluster: EmbeddedCluster) = assertServes(cluster)

    private suspend fun assertServes(cluster: EmbeddedCluster) {
        yield()
        assertThat(cluster.masterOf("visits").execute("INCR", "visits")).isEqualTo(1L)
    }
}
