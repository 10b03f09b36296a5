<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.trimtab</groupId>
    <artifactId>trimtab</artifactId>
    <version>0.10.0</version>
    <relativePath>../pom.xml</relativePath>
  </parent>

  <artifactId>trimtab-workflow</artifactId>
  <name>Trimtab: workflows</name>

  <dependencies>
    <dependency>
      <groupId>dev.trimtab</groupId>
      <artifactId>trimtab-core</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.trimtab</groupId>
      <artifactId>trimtab-queries</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.trimtab</groupId>
      <artifactId>trimtab-changes</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.trimtab</groupId>
      <artifactId>trimtab-documents</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>net.thisptr</groupId>
      <artifactId>jackson-jq</artifactId>
    </dependency>
    <dependency>
      <groupId>io.serverlessworkflow</groupId>
      <artifactId>serverlessworkflow-api</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <testResources>
      <testResource>
        <directory>src/test/resources</directory>
      </testResource>
      <testResource>
        <!-- The workflows that come with the server. -->
        <directory>library</directory>
        <targetPath>library</targetPath>
      </testResource>
    </testResources>
  </build>
</project>
