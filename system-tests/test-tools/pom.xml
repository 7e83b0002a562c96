<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>dev.paysaga</groupId>
        <artifactId>paysaga</artifactId>
        <version>${revision}</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>
    <artifactId>test-tools</artifactId>

    <properties>
        <maven.deploy.skip>true</maven.deploy.skip>
    </properties>

    <dependencies>
        <dependency>
            <groupId>dev.paysaga</groupId>
            <artifactId>saga-starter</artifactId>
        </dependency>
        <dependency>
            <groupId>dev.paysaga</groupId>
            <artifactId>saga-testkit</artifactId>
        </dependency>
        <dependency>
            <!-- Optional, as the next one: for the package "browser". -->
            <groupId>org.seleniumhq.selenium</groupId>
            <artifactId>selenium-chrome-driver</artifactId>
            <optional>true</optional>
        </dependency>
        <dependency>
            <groupId>org.seleniumhq.selenium</groupId>
            <artifactId>selenium-support</artifactId>
            <optional>true</optional>
        </dependency>
    </dependencies>

    <build>
        <!-- Test code, but not a test-jar: -Dquick would not build that, and a module could then not be tested alone. -->
        <sourceDirectory>src/fixtures/java</sourceDirectory>
    </build>
</project>
