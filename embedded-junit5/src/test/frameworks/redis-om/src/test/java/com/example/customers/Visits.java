package com.example.customers;

import com.redis.om.spring.repository.RedisEnhancedRepository;

public interface Visits extends RedisEnhancedRepository<Visit, String> {
    boolean existsByVisitor(String visitor);

    boolean existsBySession(String session);

    long countByPage(String page);
}
