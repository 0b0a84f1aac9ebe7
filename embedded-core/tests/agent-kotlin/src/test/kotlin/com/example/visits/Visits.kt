package com.example.visits

import kotlinx.coroutines.delay
import org.springframework.beans.factory.annotation.Value
import org.springframework.boot.autoconfigure.SpringBootApplication
import org.springframework.data.redis.core.StringRedisTemplate
import org.springframework.web.bind.annotation.PostMapping
import org.springframework.web.bind.annotation.RestController

@SpringBootApplication(proxyBeanMethods = false)
class Visits

data class Count(
    val page: String,
    val visits: Long?,
)

/** Spring calls the constructor and the handler through Kotlin's reflection. */
@RestController
class VisitController(
    private val redis: StringRedisTemplate,
    @param:Value("\${page}") private val page: String,
) {
    @PostMapping("/visits")
    suspend fun visit(): Count {
        delay(100)
        return Count(page, redis.opsForValue().increment(page))
    }
}
