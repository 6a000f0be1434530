/// JMH benchmarks of single steps of the simulation kernel. The subpackages measure commands and services.
package io.hotfleet.benchmarks;
