package com.example.till;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** One machine of the shop. The {@code clusterjar.edge} properties start its Redis nodes. */
@SpringBootApplication
public class TillApplication {
    public static void main(String[] args) {
        SpringApplication.run(TillApplication.class, args);
    }
}
