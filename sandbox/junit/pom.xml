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
  <artifactId>setkeeper-junit</artifactId>
  <name>Setkeeper: junit</name>
  <description>A MongoDB replica set for JUnit tests.</description>

  <properties>
    <!-- Applications' tests run on older versions of Java and of JUnit too. -->
    <maven.compiler.release>17</maven.compiler.release>
    <version.junit>${version.junit5}</version.junit>
  </properties>

  <!-- The program itself is inside the jar, in files. Its libraries never meet those of an application. -->
  <dependencies>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <scope>compile</scope>
    </dependency>
    <dependency>
      <!-- Only so that cli/target/dist is built first. -->
      <groupId>io.setkeeper</groupId>
      <artifactId>setkeeper-cli</artifactId>
      <version>${project.version}</version>
      <scope>provided</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.mongodb</groupId>
      <artifactId>mongodb-driver-sync</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.google.code.findbugs</groupId>
      <artifactId>jsr305</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <executions>
          <execution>
            <id>program</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>copy-resources</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.outputDirectory}/io/setkeeper/junit/program</outputDirectory>
              <resources>
                <resource>
                  <directory>${project.basedir}/../../cli/target/dist</directory>
                  <includes>
                    <include>lib/**</include>
                    <include>jvm/**</include>
                    <include>examples/**</include>
                    <include>version</include>
                    <include>built</include>
                  </includes>
                </resource>
                <resource>
                  <directory>${project.basedir}/../..</directory>
                  <targetPath>bin</targetPath>
                  <includes>
                    <include>setkeeper</include>
                  </includes>
                </resource>
              </resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <!-- A set runs until its JVM exits, and uses processor time meanwhile. No two of these classes ask for the same set. -->
          <reuseForks>false</reuseForks>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
