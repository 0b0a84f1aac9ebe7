package io.clusterjar.shop;

import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.stereotype.Component;

/** A cached service. Every uncached call returns a different result. */
@Component
class PriceService {
    private final AtomicInteger calls = new AtomicInteger();

    @Cacheable("prices")
    public String of(String good) {
        return good + " costs " + calls.incrementAndGet();
    }
}
