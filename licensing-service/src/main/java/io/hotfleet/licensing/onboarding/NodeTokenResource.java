package io.hotfleet.licensing.onboarding;

import io.hotfleet.access.Proof;
import io.hotfleet.rest.SecurityLog;
import io.smallrye.mutiny.Uni;
import io.vertx.core.http.HttpServerRequest;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.ParameterIn;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

@Path("/api/v1/node-tokens")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "onboarding")
class NodeTokenResource {
    private final MachineKeys keys;
    private final SecurityLog security;

    NodeTokenResource(MachineKeys keys, SecurityLog security) {
        this.security = security;
        this.keys = keys;
    }

    @POST
    @Operation(
            summary = "Renew a machine's token",
            description =
                    "Requires only a proof of the key with which the machine connected, however long it has been offline.")
    @Parameter(
            name = Proof.DPOP,
            in = ParameterIn.HEADER,
            description = "A proof of the machine's key (RFC 9449)",
            schema = @Schema(type = SchemaType.STRING))
    public Uni<NodeToken> renew(@Context HttpServerRequest request) {
        return keys.proven(request)
                .flatMap(key -> keys.token(key, token -> security.renewed(token, SecurityLog.address(request))));
    }
}
