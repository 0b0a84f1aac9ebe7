package io.clusterjar.devtime;

import org.springframework.boot.SpringApplication;

public class DevShopApplication {
    public static void main(String[] args) {
        SpringApplication.from(ShopApplication::main)
                .with(RedisConfiguration.class)
                .run(args);
    }
}
