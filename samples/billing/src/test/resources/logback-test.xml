<?xml version="1.0" encoding="UTF-8"?>
<!-- Suppresses the expected client warnings about crashed nodes. -->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <root level="OFF"/>
</configuration>
