<!-- For the launcher, in whose JVM the broker runs. -->
<configuration>
    <appender name="file" class="ch.qos.logback.core.FileAppender">
        <file>target/servers.log</file>
        <append>false</append>
        <encoder>
            <pattern>%d %level %logger %msg%n</pattern>
        </encoder>
    </appender>
    <root level="info">
        <appender-ref ref="file"/>
    </root>
</configuration>
