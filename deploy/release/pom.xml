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
  <artifactId>setkeeper-release</artifactId>
  <name>Setkeeper: release</name>
  <description>Builds the archives and packages that install the setkeeper command.</description>

  <properties>
    <!-- docs/contributing/releasing.md describes these options. -->
    <release.url>https://example.org/setkeeper</release.url>
    <release.archives>yes</release.archives>
    <release.aot>yes</release.aot>
    <release.registry />
    <release.jdks />
    <release.output>${project.build.directory}</release.output>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.setkeeper</groupId>
      <artifactId>setkeeper-system</artifactId>
    </dependency>
    <!-- The contents of a release are in cli/target/dist, which this module builds. -->
    <dependency>
      <groupId>io.setkeeper</groupId>
      <artifactId>setkeeper-cli</artifactId>
      <version>${project.version}</version>
      <scope>runtime</scope>
    </dependency>
    <!-- It links Java runtimes. -->
    <dependency>
      <groupId>io.setkeeper</groupId>
      <artifactId>setkeeper-image</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-compress</artifactId>
    </dependency>
    <dependency>
      <groupId>io.setkeeper</groupId>
      <artifactId>setkeeper-testkit</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <setkeeper.checkout>${project.basedir}/../..</setkeeper.checkout>
            <setkeeper.version>${project.version}</setkeeper.version>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Builds the archives and packages (docs/contributing/releasing.md). -->
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>release</id>
                <phase>package</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${java.home}/bin/java</executable>
                  <arguments>
                    <argument>-XX:TieredStopAtLevel=1</argument>
                    <argument>-classpath</argument>
                    <classpath />
                    <argument>io.setkeeper.release.Main</argument>
                    <argument>checkout=${project.basedir}/../..</argument>
                    <argument>work=${project.build.directory}</argument>
                    <argument>version=${project.version}</argument>
                    <argument>time=${project.build.outputTimestamp}</argument>
                    <argument>url=${release.url}</argument>
                    <argument>archives=${release.archives}</argument>
                    <argument>aot=${release.aot}</argument>
                    <argument>registry=${release.registry}</argument>
                    <argument>jdks=${release.jdks}</argument>
                    <argument>output=${release.output}</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
