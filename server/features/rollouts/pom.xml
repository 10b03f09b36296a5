<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.trimtab</groupId>
    <artifactId>trimtab-features</artifactId>
    <version>0.10.0</version>
    <relativePath>../pom.xml</relativePath>
  </parent>

  <artifactId>trimtab-feature-rollouts</artifactId>
  <name>Trimtab: rollouts</name>

  <dependencies>
    <dependency>
      <groupId>dev.trimtab</groupId>
      <artifactId>trimtab-lifecycle</artifactId>
    </dependency>
    <dependency>
      <groupId>org.semver4j</groupId>
      <artifactId>semver4j</artifactId>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <resource>
        <!-- The workflows that the server has built in. -->
        <directory>../../../workflow/library</directory>
        <targetPath>dev/trimtab/feature/rollouts</targetPath>
        <includes>
          <include>rollout.yaml</include>
          <include>change-rollout.yaml</include>
          <include>undo-rollout.yaml</include>
          <include>rolling-change.yaml</include>
        </includes>
      </resource>
    </resources>
  </build>
</project>
