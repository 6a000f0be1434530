<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.hotfleet</groupId>
    <artifactId>core</artifactId>
    <version>0.9.0</version>
  </parent>

  <artifactId>api</artifactId>
  <description>The responses of the REST API, shared by the service, the console and the command.</description>

  <dependencies>
    <dependency>
      <groupId>io.hotfleet</groupId>
      <artifactId>planner</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotfleet</groupId>
      <artifactId>health</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotfleet</groupId>
      <artifactId>report</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>core-dependencies</id>
            <configuration>
              <rules>
                <bannedDependencies>
                  <includes combine.children="append">
                    <include>io.hotfleet:domain</include>
                    <include>io.hotfleet:health</include>
                    <include>io.hotfleet:planner</include>
                    <include>io.hotfleet:report</include>
                    <include>com.fasterxml.jackson.core</include>
                    <include>com.fasterxml.jackson.dataformat</include>
                    <include>com.fasterxml.jackson.datatype</include>
                    <include>org.yaml:snakeyaml</include>
                    <include>io.quarkus.qute:qute-core</include>
                    <include>io.smallrye.reactive:mutiny</include>
                    <include>io.smallrye.common</include>
                    <include>org.jctools</include>
                    <include>org.dhatim:fastexcel</include>
                    <include>com.github.rzymek:opczip</include>
                    <include>org.jboss.logging:jboss-logging</include>
                  </includes>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
