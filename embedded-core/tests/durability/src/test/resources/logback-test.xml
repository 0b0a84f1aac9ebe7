<configuration>
  <appender name="log" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %level %logger{0}: %message%n%exception{3}</pattern>
    </encoder>
  </appender>
  <root level="INFO">
    <appender-ref ref="log"/>
  </root>
</configuration>
