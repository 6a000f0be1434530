package io.hotfleet.simulator.compatibility;

import io.hotfleet.rest.Problem;
import io.hotfleet.rest.Problem.Fault;
import jakarta.ws.rs.container.ContainerResponseContext;
import org.jboss.resteasy.reactive.server.ServerResponseFilter;

/// In this service the deprecated `pointer` of a parameter begins with a slash; in the others it is the bare name.
public class ParameterPointers {
    @ServerResponseFilter
    public void addSlash(ContainerResponseContext response) {
        if (response.getEntity() instanceof Problem problem) {
            response.setEntity(new Problem(
                    problem.type(),
                    problem.title(),
                    problem.status(),
                    problem.detail(),
                    problem.errors().stream().map(ParameterPointers::withSlash).toList()));
        }
    }

    private static Fault withSlash(Fault fault) {
        return fault.parameter() == null
                ? fault
                : new Fault("/" + fault.parameter(), fault.parameter(), fault.detail());
    }
}
