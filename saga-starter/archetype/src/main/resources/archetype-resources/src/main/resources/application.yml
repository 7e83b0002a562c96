spring:
  application.name: ${artifactId}
  main.banner-mode: "off"

saga:
  # Part of event ids and consumer groups: never change it.
  service-name: ${artifactId}
  # ops.events reports parked events to Paysaga's operators.
  produces: [shipping.events, order.requests, ops.events]

# The stand-in books no real parcel. Set CARRIER_URL to the API that does.
carrier.url: stand-in

# The console recognizes the service by these details.
management.endpoint.health.show-details: always
