<?xml version="1.0" encoding="UTF-8"?>
<archetype-descriptor xmlns="https://maven.apache.org/plugins/maven-archetype-plugin/archetype-descriptor/1.1.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="https://maven.apache.org/plugins/maven-archetype-plugin/archetype-descriptor/1.1.0 https://maven.apache.org/xsd/archetype-descriptor-1.1.0.xsd" name="saga-service">
    <requiredProperties>
        <requiredProperty key="version">
            <defaultValue>1.0.0-SNAPSHOT</defaultValue>
        </requiredProperty>
        <requiredProperty key="paysagaVersion">
            <defaultValue>${project.version}</defaultValue>
        </requiredProperty>
        <requiredProperty key="springBootVersion">
            <defaultValue>${spring-boot.version}</defaultValue>
        </requiredProperty>
    </requiredProperties>
    <fileSets>
        <fileSet filtered="true" packaged="true">
            <directory>src/main/java</directory>
            <includes>
                <include>**/*.java</include>
            </includes>
        </fileSet>
        <fileSet filtered="true" packaged="true">
            <directory>src/test/java</directory>
            <includes>
                <include>**/*.java</include>
            </includes>
        </fileSet>
        <fileSet filtered="true">
            <directory>src/main/resources</directory>
            <includes>
                <include>application.yml</include>
            </includes>
        </fileSet>
        <fileSet>
            <directory>src/main/resources</directory>
            <includes>
                <include>application-local.yml</include>
                <include>**/*.sql</include>
            </includes>
        </fileSet>
        <fileSet filtered="true">
            <directory/>
            <includes>
                <include>README.md</include>
                <include>Dockerfile</include>
            </includes>
        </fileSet>
        <fileSet>
            <directory>src/test/resources</directory>
            <includes>
                <include>*.xml</include>
            </includes>
        </fileSet>
        <fileSet>
            <directory/>
            <includes>
                <include>compose.yaml</include>
                <include>.gitignore</include>
            </includes>
        </fileSet>
    </fileSets>
</archetype-descriptor>
