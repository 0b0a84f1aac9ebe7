package com.example.shop;

import java.util.Map;
import org.springframework.dao.DataAccessException;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

@RestController
@RequestMapping("/carts/{customer}")
class CartController {
    private final Carts carts;
    private final Checkout checkout;
    private final RateLimiter limiter;

    CartController(Carts carts, Checkout checkout, RateLimiter limiter) {
        this.carts = carts;
        this.checkout = checkout;
        this.limiter = limiter;
    }

    @GetMapping
    Map<String, Integer> cart(@PathVariable String customer) {
        return carts.of(customer);
    }

    @PutMapping("/{good}")
    void put(@PathVariable String customer, @PathVariable String good, @RequestParam int count) {
        if (!limiter.allows(customer)) {
            throw new ResponseStatusException(HttpStatus.TOO_MANY_REQUESTS);
        }
        carts.put(customer, good, count);
    }

    @PostMapping("/order")
    void order(@PathVariable String customer) {
        if (!checkout.order(customer)) {
            throw new ResponseStatusException(HttpStatus.CONFLICT);
        }
    }

    /** Returns 503 while Redis is unavailable, so that the caller retries. */
    @ExceptionHandler(DataAccessException.class)
    @ResponseStatus(HttpStatus.SERVICE_UNAVAILABLE)
    void redisIsAway() {}
}
