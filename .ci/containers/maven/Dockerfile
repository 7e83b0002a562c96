# Stand-in for maven:VERSION-eclipse-temurin-25 - for tests only.
# Maven's own distribution (from Maven Central) on the machine's JDK, with the
# machine's CA store so that it reaches Maven Central as the machine does.
FROM standin/base
COPY --from=jdk . /opt/java/openjdk
COPY --from=dist . /usr/share/maven
COPY --from=cacerts cacerts /opt/java/openjdk/lib/security/cacerts
RUN ln -s /usr/share/maven/bin/mvn /usr/bin/mvn
ENV JAVA_HOME=/opt/java/openjdk MAVEN_HOME=/usr/share/maven MAVEN_CONFIG=/root/.m2
ENV PATH=/opt/java/openjdk/bin:$PATH LANG=en_US.UTF-8
LABEL offline-standin="maven (Apache's distribution on the machine's JDK)"
CMD ["mvn"]
