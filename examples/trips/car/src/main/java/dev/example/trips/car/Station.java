package dev.example.trips.car;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

@Entity
class Station {
    @Id
    String city = "";

    int freeCars;
}
