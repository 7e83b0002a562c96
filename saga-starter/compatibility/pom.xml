<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>dev.paysaga</groupId>
        <artifactId>paysaga</artifactId>
        <version>${revision}</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>
    <artifactId>compatibility</artifactId>
    <packaging>pom</packaging>
    <description>Applications that test the starter as its users embed it. The quick tier does not build them.</description>

    <modules>
        <module>../../examples/bookshop/after</module>
        <module>../../examples/bookshop/before</module>
        <module>messaging-alone</module>
        <module>idempotency-alone</module>
        <module>own-registry-client</module>
        <module>boot-4.0</module>
        <module>boot-4.1</module>
        <module>boot-4.2</module>
    </modules>

    <properties>
        <maven.deploy.skip>true</maven.deploy.skip>
    </properties>
</project>
