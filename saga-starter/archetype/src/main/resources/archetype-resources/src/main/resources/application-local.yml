# "paysaga up" writes the database, Kafka, registry and keys for one service of your own into this file.
spring.config.import: "file:${PAYSAGA_GUEST_FILE:${HOME}/.paysaga/guest.properties}"
# The console looks for the service at these ports.
server: { address: 127.0.0.1, port: "${paysaga.guest.port:8090}" }
management.server: { address: 127.0.0.1, port: "${paysaga.guest.management-port:9090}" }
# Makes up parcel numbers.
carrier.url: stand-in
