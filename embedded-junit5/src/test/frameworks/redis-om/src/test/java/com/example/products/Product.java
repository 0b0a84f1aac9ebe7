package com.example.products;

import com.redis.om.spring.annotations.AutoComplete;
import com.redis.om.spring.annotations.Document;
import com.redis.om.spring.annotations.Indexed;
import com.redis.om.spring.annotations.Searchable;
import java.util.Set;
import org.springframework.data.annotation.Id;
import org.springframework.data.geo.Point;

/** An entity that is stored as JSON. */
@Document
public class Product {
    @Id
    private String id;

    @Searchable(sortable = true)
    @AutoComplete
    private String name;

    @Indexed
    private String brand;

    @Indexed(sortable = true)
    private Integer price;

    @Indexed
    private Set<String> tags;

    @Indexed
    private Point store;

    public Product() {}

    public Product(String name, String brand, int price, Set<String> tags, Point store) {
        this.name = name;
        this.brand = brand;
        this.price = price;
        this.tags = tags;
        this.store = store;
    }

    public String getId() {
        return id;
    }

    public String getName() {
        return name;
    }

    public void setName(String name) {
        this.name = name;
    }

    public String getBrand() {
        return brand;
    }

    public Integer getPrice() {
        return price;
    }

    public Set<String> getTags() {
        return tags;
    }

    public Point getStore() {
        return store;
    }
}
