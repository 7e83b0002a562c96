package dev.example.diary;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.Version;
import java.util.UUID;

@Entity
class Note {

    @Id
    @GeneratedValue
    UUID id;

    @Version
    int version;

    int readers;
}
