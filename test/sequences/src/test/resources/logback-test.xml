<configuration>
  <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} %msg %kvp%n</pattern></encoder>
  </appender>
  <logger name="io.atomix" level="WARN"/>
  <logger name="io.netty" level="WARN"/>
  <!-- What yangtools refuses (the YANG of a user, a change of a tree) it tells at ERROR with a stack trace and throws as well: the
       exception's message, with its place, goes to who asked. -->
  <logger name="org.opendaylight.yangtools.yang.parser" level="OFF"/>
  <logger name="org.opendaylight.yangtools.yang.data.tree.impl.InMemoryDataTreeModification" level="OFF"/>
  <!-- Published modules give types units of their own, which yangtools warns of for each leaf. -->
  <logger name="org.opendaylight.yangtools.yang.model.ri.type" level="ERROR"/>
  <logger name="dev.trimtab" level="WARN"/>
  <root level="INFO"><appender-ref ref="out"/></root>
</configuration>
