package dev.example.trips.local;

import dev.example.trips.car.CarApplication;
import dev.example.trips.hotel.HotelApplication;
import dev.example.trips.trip.TripApplication;
import dev.paysaga.testkit.KafkaBroker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Runs PostgreSQL, Kafka and the three services until Ctrl-C. It keeps no data. */
public final class LocalTrips {
    static final List<Class<?>> APPLICATIONS =
            List.of(TripApplication.class, HotelApplication.class, CarApplication.class);

    private LocalTrips() {}

    public static void main(String[] args) throws InterruptedException {
        try {
            start(args);
        } catch (IOException | RuntimeException e) {
            e.printStackTrace();
            System.exit(1); // The broker's threads would keep the JVM alive.
        }
        Thread.currentThread().join();
    }

    private static void start(String[] args) throws IOException {
        System.out.println("Starting PostgreSQL, Kafka and the three services ...");
        var trip = new ServiceProcess(TripApplication.class, 8201, args);
        var hotel = new ServiceProcess(HotelApplication.class, 8202, args);
        var car = new ServiceProcess(CarApplication.class, 8203, args);
        ServiceProcess.start(trip, hotel, car);
        System.out.printf(
                """

                Request a trip. Lisbon has rooms and cars. Venice has no cars, so its room is released again.

                    curl %1$s/trips -H 'Tenant: acme' -H 'Idempotency-Key: 1' --json '{"city": "Lisbon"}'
                    curl %1$s/trips -H 'Tenant: acme' -H 'Idempotency-Key: 2' --json '{"city": "Venice"}'
                    curl %1$s/trips -H 'Tenant: acme'

                Show a trip's timeline:

                    ./paysaga tail --bootstrap-server %2$s --key TRIP_ID

                To see the deadline, freeze the car service, request a trip, and wait 30 seconds. Then let it continue:

                    kill -STOP %3$d
                    kill -CONT %3$d

                The logs are in %4$s. Ctrl-C stops everything, and deletes the data.
                """,
                trip.url,
                KafkaBroker.shared().bootstrapServers(),
                car.pid(),
                Path.of("target").toAbsolutePath());
    }
}
