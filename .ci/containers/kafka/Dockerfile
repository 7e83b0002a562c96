# Stand-in for apache/kafka: Apache's jars, without the command line tools. The real image is Alpine with Java 21.
FROM eclipse-temurin:25-jre
COPY --from=libs . /opt/kafka/libs
COPY conf/ /etc/kafka/docker/
COPY --chmod=755 run /etc/kafka/docker/
RUN useradd --create-home appuser \
 && mkdir -p /opt/kafka/config /opt/kafka/logs /etc/kafka/secrets /var/lib/kafka/data /mnt/shared/config /usr/logs \
 && chown -R appuser:appuser /opt/kafka/config /opt/kafka/logs /etc/kafka /var/lib/kafka /mnt/shared /usr/logs
LABEL offline-standin="apache/kafka"
USER appuser
EXPOSE 9092
VOLUME ["/etc/kafka/secrets", "/var/lib/kafka/data", "/mnt/shared/config"]
CMD ["/etc/kafka/docker/run"]
