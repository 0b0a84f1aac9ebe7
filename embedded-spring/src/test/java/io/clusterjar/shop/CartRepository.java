package io.clusterjar.shop;

import java.util.List;
import org.springframework.data.repository.CrudRepository;

/** The Spring Data repository for carts. */
interface CartRepository extends CrudRepository<Cart, String> {
    List<Cart> findByOwner(String owner);
}
