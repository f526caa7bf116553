<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.setkeeper</groupId>
    <artifactId>setkeeper</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>setkeeper-kubernetes</artifactId>
  <name>Setkeeper: kubernetes</name>
  <description>The Kubernetes adapter, which reads and writes pods, StatefulSet, claims, Lease and record through the API server.</description>

  <dependencies>
    <dependency>
      <groupId>io.setkeeper</groupId>
      <artifactId>setkeeper-manifests</artifactId>
    </dependency>
    <dependency>
      <groupId>io.setkeeper</groupId>
      <artifactId>setkeeper-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.setkeeper</groupId>
      <artifactId>setkeeper-history</artifactId>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-client-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-client</artifactId>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-httpclient-jdk</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.setkeeper</groupId>
      <artifactId>setkeeper-testkit</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
