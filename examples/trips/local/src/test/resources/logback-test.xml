<configuration>
    <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
        <encoder>
            <pattern>%d{HH:mm:ss.SSS} %-5level %logger{0} - %msg%n</pattern>
        </encoder>
    </appender>
    <logger name="dev.paysaga" level="info"/>
    <!-- Complains at length when a killed server has no process left to stop. -->
    <logger name="io.zonky" level="off"/>
    <root level="error">
        <appender-ref ref="console"/>
    </root>
</configuration>
