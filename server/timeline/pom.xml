<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.trimtab</groupId>
    <artifactId>trimtab</artifactId>
    <version>0.10.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>trimtab-timeline</artifactId>
  <name>Trimtab: the timeline, and changes in words</name>

  <dependencies>
    <dependency>
      <groupId>dev.trimtab</groupId>
      <artifactId>trimtab-contract</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.trimtab</groupId>
      <artifactId>trimtab-queries</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.trimtab</groupId>
      <artifactId>trimtab-southbound</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.trimtab</groupId>
      <artifactId>trimtab-workflow</artifactId>
    </dependency>
  </dependencies>
</project>
