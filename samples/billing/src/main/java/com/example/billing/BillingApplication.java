package com.example.billing;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.scheduling.annotation.EnableScheduling;

/**
 * A billing service that runs as several instances on one Redis Cluster and one SQL database. The sample has no
 * database driver: its tests implement {@link InvoiceRepository} and {@link PriceRepository} in memory.
 */
@SpringBootApplication(proxyBeanMethods = false)
@EnableCaching
@EnableResilientMethods
@EnableScheduling
public class BillingApplication {}
