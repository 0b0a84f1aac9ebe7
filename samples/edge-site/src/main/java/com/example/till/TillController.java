package com.example.till;

import io.clusterjar.ClusterjarException;
import io.clusterjar.edge.EdgeRedis;
import java.util.Map;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The HTTP API of a till. Every request is safe to repeat. */
@RestController
class TillController {
    private final Till till;
    private final EdgeRedis machine;

    TillController(Till till, EdgeRedis machine) {
        this.till = till;
        this.machine = machine;
    }

    @PutMapping("/items/{item}/stock")
    ResponseEntity<Map<String, Object>> setStock(@PathVariable String item, @RequestParam long count) {
        if (count < 0) {
            return error(HttpStatus.BAD_REQUEST, "count=" + count + " is negative");
        }
        till.setStock(item, count);
        return ResponseEntity.ok(Map.of("stock", count));
    }

    @GetMapping("/items/{item}/stock")
    Map<String, Object> stock(@PathVariable String item) {
        return Map.of("stock", till.stock(item));
    }

    @PutMapping("/items/{item}/sales/{saleId}")
    ResponseEntity<Map<String, Object>> sell(@PathVariable String item, @PathVariable String saleId) {
        return till.sell(item, saleId)
                ? ResponseEntity.ok(Map.of("sold", item))
                : error(HttpStatus.CONFLICT, item + " is sold out");
    }

    /** Reports that the site did not confirm the request, as when two machines are down. */
    @ExceptionHandler
    ResponseEntity<Map<String, Object>> unavailable(ClusterjarException e) {
        return ResponseEntity.status(HttpStatus.SERVICE_UNAVAILABLE)
                .body(Map.of(
                        "error",
                        String.valueOf(e.getMessage()),
                        "health",
                        machine.health().reasons()));
    }

    private static ResponseEntity<Map<String, Object>> error(HttpStatus status, String message) {
        return ResponseEntity.status(status).body(Map.of("error", message));
    }
}
