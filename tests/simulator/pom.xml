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

  <artifactId>setkeeper-simulator</artifactId>
  <name>Setkeeper: simulator</name>
  <description>A simulator that runs the control loop of core in a modelled cluster, with random faults, in virtual time.</description>

  <dependencies>
    <dependency>
      <groupId>io.setkeeper</groupId>
      <artifactId>setkeeper-core</artifactId>
    </dependency>
    <dependency>
      <!-- Reads the recordings of a real mongod. -->
      <groupId>org.mongodb</groupId>
      <artifactId>bson</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <testResources>
      <testResource>
        <directory>src/test/resources</directory>
      </testResource>
      <testResource>
        <!-- The recordings, and the actions on processes between their steps. -->
        <directory>../../sandbox/standin/src/test/resources</directory>
        <includes>
          <include>mongod-replies/*.jsonl</include>
          <include>replay/deeds.csv</include>
        </includes>
      </testResource>
    </testResources>
  </build>
</project>
