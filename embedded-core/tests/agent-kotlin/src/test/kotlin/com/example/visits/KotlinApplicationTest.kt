package com.example.visits

import io.clusterjar.agent.SimulatedApplication
import kotlinx.coroutines.delay
import kotlinx.coroutines.runBlocking
import org.assertj.core.api.Assertions.assertThat
import org.springframework.web.client.RestTemplate
import org.springframework.web.client.postForObject
import kotlin.time.Duration.Companion.minutes

class KotlinApplicationTest {
    @SimulatedApplication(Visits::class, instances = 2, webServer = true, properties = ["page=home"], seeds = "1")
    @Suppress("DEPRECATION") // applications still use RestTemplate
    fun shouldCountVisitsOnAllInstances() =
        runBlocking<Unit> {
            val http = RestTemplate()

            http.postForObject<String>("http://app-1:8080/visits")
            delay(5.minutes) // In real time, this would exceed the test's timeout.

            val count = http.postForObject<String>("http://app-2:8080/visits")
            assertThat(count).isEqualTo("""{"page":"home","visits":2}""")
        }
}
