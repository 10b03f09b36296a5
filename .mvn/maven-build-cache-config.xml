<?xml version="1.0" encoding="UTF-8"?>
<!-- Only test/run switches the cache on, and it saves only the tests; docs/how-to/run-the-tests.md. -->
<cache xmlns="http://maven.apache.org/BUILD-CACHE-CONFIG/1.2.0">
  <configuration>
    <hashAlgorithm>SHA-256</hashAlgorithm>
    <attachedOutputs>
      <dirNames>
        <dirName>surefire-reports</dirName>
      </dirNames>
    </attachedOutputs>
  </configuration>
  <input>
    <global>
      <glob>*</glob>
      <includes>
        <include>src</include>
      </includes>
    </global>
    <plugins>
      <!-- Tests are told where the checkout is; that does not make all of it their input. -->
      <plugin artifactId="maven-surefire-plugin">
        <dirScan mode="skip"/>
      </plugin>
    </plugins>
  </input>
</cache>
