spring:
  application.name: ${artifactId}
  main.banner-mode: "off"

saga:
  # Part of event ids and consumer groups: never change it.
  service-name: ${artifactId}
  # ops.events reports parked events to Paysaga's operators.
  produces: [shipping.events, order.requests, ops.events]
  # Dispatch counts its own attempts. A repeated ShipmentDue would be postponed for its age, and so never be parked.
  handlers.attempts: 1

# The API that books parcels. Set it here or as CARRIER_URL.
carrier.url: ""

# The console recognizes the service by these details.
management.endpoint.health.show-details: always
