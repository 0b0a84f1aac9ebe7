package com.example.customers;

import com.redis.om.spring.repository.RedisEnhancedRepository;
import java.util.List;
import java.util.Optional;

public interface Customers extends RedisEnhancedRepository<Customer, String> {
    Optional<Customer> findOneByEmail(String email);

    List<Customer> findByAgeGreaterThanOrderByAgeDesc(int age);
}
