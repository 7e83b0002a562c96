<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>dev.paysaga</groupId>
        <artifactId>paysaga</artifactId>
        <version>${revision}</version>
        <relativePath>../pom.xml</relativePath>
    </parent>
    <artifactId>simulation</artifactId>

    <properties>
        <module.suite>${suite.services}</module.suite>
        <maven.deploy.skip>true</maven.deploy.skip>
        <simulation.heap>3500m</simulation.heap>
    </properties>

    <dependencies>
        <dependency>
            <groupId>dev.paysaga</groupId>
            <artifactId>saga-explorer</artifactId>
        </dependency>
        <dependency>
            <groupId>dev.paysaga</groupId>
            <artifactId>order-service</artifactId>
        </dependency>
        <dependency>
            <groupId>dev.paysaga</groupId>
            <artifactId>inventory-service</artifactId>
        </dependency>
        <dependency>
            <groupId>dev.paysaga</groupId>
            <artifactId>account-service</artifactId>
        </dependency>
        <dependency>
            <groupId>dev.paysaga</groupId>
            <artifactId>notification-service</artifactId>
        </dependency>
        <dependency>
            <groupId>dev.paysaga</groupId>
            <artifactId>test-tools</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>dev.paysaga</groupId>
            <artifactId>reconciliation</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.springframework.boot</groupId>
            <artifactId>spring-boot-starter-test</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-surefire-plugin</artifactId>
                <configuration>
                    <!-- Tens of millions of worlds. -->
                    <argLine>${test.agents} -Xmx${simulation.heap}</argLine>
                    <groups>${simulation.tags}</groups>
                </configuration>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <profile>
            <id>nightly</id>
            <activation>
                <property>
                    <name>suite</name>
                    <value>exhaustive</value>
                </property>
            </activation>
            <properties>
                <simulation.heap>10g</simulation.heap>
                <test.limit>6 h</test.limit>
                <test.module.limit.seconds>43200</test.module.limit.seconds>
            </properties>
        </profile>
    </profiles>
</project>
