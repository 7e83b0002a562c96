package dev.example.trips.trip;

import dev.paysaga.saga.idempotency.KeyOwner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

@SpringBootApplication
public class TripApplication {
    public static void main(String[] args) {
        SpringApplication.run(TripApplication.class, args);
    }

    /** Each tenant has its own idempotency keys. */
    @Bean
    KeyOwner keyOwner() {
        return request -> request.getHeader(TripController.TENANT);
    }
}
