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
  <artifactId>setkeeper-clients</artifactId>
  <name>Setkeeper clients</name>
  <description>Tests from outside: of the docs and scripts, and of ./setkeeper with Helm's library, kubectl, mongosh and pymongo.</description>

  <!-- No dependency on the product's modules: these tests use the launcher, as a user does. -->
  <dependencies>
    <dependency>
      <groupId>com.marcnuri.helm-java</groupId>
      <artifactId>helm-java</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.setkeeper</groupId>
      <artifactId>setkeeper-fixture</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
