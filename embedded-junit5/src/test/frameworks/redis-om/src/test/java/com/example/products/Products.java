package com.example.products;

import com.redis.om.spring.autocomplete.Suggestion;
import com.redis.om.spring.repository.RedisDocumentRepository;
import java.util.List;
import java.util.Set;
import org.springframework.data.geo.Distance;
import org.springframework.data.geo.Point;

public interface Products extends RedisDocumentRepository<Product, String> {
    List<Product> findByName(String word);

    List<Product> findByNameStartingWith(String prefix);

    List<Product> findByBrandAndPriceBetween(String brand, int min, int max);

    List<Product> findByTags(Set<String> tags);

    List<Product> findByStoreNear(Point center, Distance radius);

    Iterable<String> getAllBrand();

    List<Suggestion> autoCompleteName(String prefix);
}
