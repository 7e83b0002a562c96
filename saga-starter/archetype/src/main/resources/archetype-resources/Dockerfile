FROM eclipse-temurin:25-jre
WORKDIR /app
COPY target/${artifactId}-${version}.jar app.jar
USER 10001
ENV PIDFILE=/tmp/application.pid
ENTRYPOINT ["java", "-XX:MaxRAMPercentage=70", "-jar", "app.jar"]
