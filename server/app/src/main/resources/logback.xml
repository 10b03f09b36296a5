<configuration>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <!-- One event, one line: what others send, such as the reason of a backend, must not look like an event of its own. -->
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSX,UTC} %-5level %logger{0}: %replace(%msg %kvp){'[\r\n]+', ' '}%n%ex{full}</pattern>
    </encoder>
  </appender>
  <logger name="io.atomix" level="WARN"/>
  <turboFilter class="dev.trimtab.app.RaftLogRate"/>
  <logger name="org.apache.ratis" level="${trimtab.raft.log.level:-WARN}"/>
  <!-- Its transport warns of each message to a member that is away. The server logs who leads, and who does not answer. -->
  <logger name="org.apache.ratis.grpc" level="${trimtab.raft.log.level:-ERROR}"/>
  <logger name="org.apache.ratis.util" level="${trimtab.raft.log.level:-ERROR}"/>
  <!-- Why an SSH connection has failed is in the state of its target. -->
  <logger name="org.apache.sshd" level="ERROR"/>
  <!-- Why a database cannot be reached is in the state of its target. The driver would log commands, with SIM keys, at DEBUG. -->
  <logger name="org.mongodb" level="ERROR"/>
  <logger name="io.javalin" level="WARN"/>
  <!-- Why a start fails is said once, by the server. -->
  <logger name="io.javalin.Javalin" level="OFF"/>
  <logger name="org.eclipse.jetty" level="WARN"/>
  <logger name="org.opendaylight" level="WARN"/>
  <!-- What yangtools refuses (the YANG of a user, a change of a tree) it tells at ERROR with a stack trace and throws as well: the
       exception's message, with its place, goes to who asked. -->
  <logger name="org.opendaylight.yangtools.yang.parser" level="OFF"/>
  <logger name="org.opendaylight.yangtools.yang.data.tree.impl.InMemoryDataTreeModification" level="OFF"/>
  <!-- Published modules give types units of their own, which yangtools warns of for each leaf. -->
  <logger name="org.opendaylight.yangtools.yang.model.ri.type" level="ERROR"/>
  <root level="${trimtab.log.level:-INFO}">
    <appender-ref ref="stderr"/>
  </root>
</configuration>
