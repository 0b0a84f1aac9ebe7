package com.example.customers;

import com.redis.om.spring.annotations.Indexed;
import com.redis.om.spring.annotations.Searchable;
import org.springframework.data.annotation.Id;
import org.springframework.data.redis.core.RedisHash;

/** An entity that is stored as a hash. */
@RedisHash
public class Customer {
    @Id
    private String id;

    @Searchable
    private String name;

    @Indexed
    private String email;

    @Indexed(sortable = true)
    private Integer age;

    public Customer() {}

    public Customer(String name, String email, int age) {
        this.name = name;
        this.email = email;
        this.age = age;
    }

    public String getId() {
        return id;
    }

    public String getName() {
        return name;
    }

    public String getEmail() {
        return email;
    }

    public Integer getAge() {
        return age;
    }
}
