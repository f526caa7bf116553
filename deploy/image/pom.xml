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
  <artifactId>setkeeper-image</artifactId>
  <name>Setkeeper: image</name>
  <description>Builds the container images of the sidecar, the backup process, the stand-in and the GlusterFS volumes, without a Docker daemon.</description>

  <properties>
    <!-- Options of the build, as -DNAME=VALUE. See also docs/deploy/images.md.
         image.prefix, image.tag  The registry and path, and the tag.
         image.base               A base image from a registry, or tar://FILE.
         image.revision           The label org.opencontainers.image.revision.
         image.aot                "no" omits the class cache.
         image.restic             "installed" takes the first restic on the PATH, or usr/bin/restic of a foreign directory, unverified.
                                  If there is none, the backup image is skipped, or the build fails with image.complete=yes.
         image.mongod             Packages this mongod with its libraries as setkeeper/mongod, for tests. Without a base image,
                                  it behaves like the official image, except that it has no mongosh and sets no GLIBC_TUNABLES.
         image.releases           Several such paths. Each image is tagged with its version.
         image.platforms          Like the option "platform" of deploy/image/push.
         image.foreign            Like its option "foreign", with absolute paths separated by colons. macOS always needs it, and gets
                                  its tarballs in target/ARCHITECTURE. `deploy/image/foreign arm64 DIRECTORY` downloads the files. -->
    <image.prefix>setkeeper</image.prefix>
    <image.tag>${project.version}</image.tag>
    <image.base />
    <image.revision />
    <image.aot>yes</image.aot>
    <image.restic>pinned</image.restic>
    <image.complete>no</image.complete>
    <image.mongod />
    <image.releases />
    <image.platforms />
    <image.foreign />
    <image.push>no</image.push>
    <image.join>no</image.join>
    <image.insecure>no</image.insecure>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.setkeeper</groupId>
      <artifactId>setkeeper-system</artifactId>
    </dependency>
    <!-- The contents of the images: these jars, and those in the Class-Path of their manifests. -->
    <dependency>
      <groupId>io.setkeeper</groupId>
      <artifactId>setkeeper-keeper</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.setkeeper</groupId>
      <artifactId>setkeeper-maintenance</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.setkeeper</groupId>
      <artifactId>setkeeper-standin</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.setkeeper</groupId>
      <artifactId>setkeeper-glusterfs</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.setkeeper</groupId>
      <artifactId>setkeeper-backup</artifactId>
      <scope>runtime</scope>
    </dependency>

    <!-- The libraries that build the images. The training run uses the sandbox. -->
    <dependency>
      <groupId>io.setkeeper</groupId>
      <artifactId>setkeeper-sandbox</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.cloud.tools</groupId>
      <artifactId>jib-core</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-compress</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-client-api</artifactId>
    </dependency>

    <dependency>
      <groupId>io.setkeeper</groupId>
      <artifactId>setkeeper-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <id>image</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>jars</id>
                <phase>package</phase>
                <goals>
                  <goal>copy-dependencies</goal>
                </goals>
                <configuration>
                  <outputDirectory>${project.build.directory}/jars</outputDirectory>
                  <includeScope>runtime</includeScope>
                  <useBaseVersion>true</useBaseVersion>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-maven-plugin</artifactId>
            <executions>
              <execution>
                <phase>package</phase>
                <goals>
                  <goal>makeBom</goal>
                </goals>
                <configuration>
                  <outputFormat>json</outputFormat>
                  <outputName>bom</outputName>
                  <includeBomSerialNumber>false</includeBomSerialNumber>
                  <includeTestScope>false</includeTestScope>
                  <skipAttach>true</skipAttach>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>images</id>
                <phase>package</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${java.home}/bin/java</executable>
                  <arguments>
                    <!-- No TieredStopAtLevel=1: only the optimizing compiler uses the processor's SHA instructions. -->
                    <argument>-XX:+UseSerialGC</argument>
                    <argument>--sun-misc-unsafe-memory-access=allow</argument>
                    <argument>--enable-native-access=ALL-UNNAMED</argument>
                    <argument>-classpath</argument>
                    <classpath />
                    <argument>io.setkeeper.image.Main</argument>
                    <argument>flags=${project.basedir}/../../cli/src/main/dist/jvm</argument>
                    <argument>licence=${project.basedir}/../../LICENSE</argument>
                    <argument>work=${project.build.directory}</argument>
                    <argument>version=${project.version}</argument>
                    <argument>time=${project.build.outputTimestamp}</argument>
                    <argument>prefix=${image.prefix}</argument>
                    <argument>tag=${image.tag}</argument>
                    <argument>base=${image.base}</argument>
                    <argument>revision=${image.revision}</argument>
                    <argument>aot=${image.aot}</argument>
                    <argument>restic=${image.restic}</argument>
                    <argument>complete=${image.complete}</argument>
                    <argument>mongod=${image.mongod}</argument>
                    <argument>releases=${image.releases}</argument>
                    <argument>platforms=${image.platforms}</argument>
                    <argument>foreign=${image.foreign}</argument>
                    <argument>push=${image.push}</argument>
                    <argument>join=${image.join}</argument>
                    <argument>insecure=${image.insecure}</argument>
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
