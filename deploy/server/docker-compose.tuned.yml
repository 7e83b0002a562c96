# Gives the services and the broker of docker-compose.server.yml the JVM's optimizing compiler: see docs/operate/performance.md.
# The memory limits of the running containers then add up to 5.5 GiB.

x-service: &service
  environment:
    # The image has the compiler's options.
    JAVA_TOOL_OPTIONS: -XX:InitialRAMPercentage=40 -Xmx256m -Xss512k -XX:+UseTransparentHugePages
    JDK_JAVA_OPTIONS: ${PAYSAGA_SERVICE_OPTS:-}
  mem_limit: 704m

services:
  order: *service
  inventory: *service
  account: *service
  notification: *service
  console: *service

  kafka:
    environment:
      KAFKA_HEAP_OPTS: -Xmx256m -Xms256m
      KAFKA_JVM_PERFORMANCE_OPTS: >-
        -XX:+UseSerialGC -Xss512k -XX:+ExitOnOutOfMemoryError -XX:+UseTransparentHugePages
        -XX:Tier3DelayOn=0 -XX:Tier3DelayOff=0 -XX:MaxInlineLevel=7 -XX:FreqInlineSize=150 -XX:InlineSmallCode=1000
    mem_limit: 704m
