package dev.example.trips.hotel;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

@Entity
class Hotel {
    @Id
    String city = "";

    int freeRooms;
}
