# One of the three services. The context is the whole repository, because the libraries are built with it.
FROM maven:3.9.16-eclipse-temurin-25 AS build
WORKDIR /src
COPY . .
RUN --mount=type=cache,target=/root/.m2 MAVEN_ARGS=-Ptrips bash deploy/image/build :trips-trip,:trips-hotel,:trips-car

FROM eclipse-temurin:25-jre
ARG SERVICE
COPY --from=build /src/examples/trips/${SERVICE}/target/*-boot.jar /application.jar
USER 10001:10001
ENV SERVER_PORT=8080
HEALTHCHECK --interval=5s --start-period=4m CMD ["bash", "-c", "exec 3<>/dev/tcp/127.0.0.1/8080"]
ENTRYPOINT ["java", "-XX:TieredStopAtLevel=1", "--enable-native-access=ALL-UNNAMED", "-jar", "/application.jar"]
