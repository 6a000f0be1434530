<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.hotfleet</groupId>
    <artifactId>core</artifactId>
    <version>0.9.0</version>
  </parent>

  <artifactId>rehearsal</artifactId>

  <dependencies>
    <dependency>
      <groupId>io.hotfleet</groupId>
      <artifactId>assessment</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotfleet</groupId>
      <artifactId>node-model</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotfleet</groupId>
      <artifactId>planner</artifactId>
    </dependency>
    <dependency>
      <groupId>io.hotfleet</groupId>
      <artifactId>inventory</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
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
                    <include>io.hotfleet:inventory</include>
                    <include>io.hotfleet:report</include>
                    <include>io.hotfleet:assessment</include>
                    <include>io.hotfleet:planner</include>
                    <include>io.hotfleet:node-model</include>
                    <include>io.hotfleet:hotpatch-package</include>
                    <include>com.fasterxml.jackson.core</include>
                    <include>com.fasterxml.jackson.dataformat</include>
                    <include>com.fasterxml.jackson.datatype</include>
                    <include>org.yaml:snakeyaml</include>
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
