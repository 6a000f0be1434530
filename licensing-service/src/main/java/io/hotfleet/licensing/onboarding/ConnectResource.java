package io.hotfleet.licensing.onboarding;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.access.Proof;
import io.hotfleet.domain.eligibility.Verdict;
import io.hotfleet.licensing.fleet.MachineId;
import io.hotfleet.postgres.audit.AuditTrail;
import io.hotfleet.postgres.audit.AuditedRequest;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.SecurityLog;
import io.smallrye.mutiny.Uni;
import io.vertx.core.http.HttpServerRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.ParameterIn;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jboss.resteasy.reactive.RestHeader;
import org.jboss.resteasy.reactive.RestResponse;

@Path("/api/v1/connect")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "onboarding")
class ConnectResource {
    private static final String SCHEME = "Bearer ";
    private final Connections connections;
    private final MachineKeys keys;
    private final AuditTrail trail;
    private final SecurityLog security;

    ConnectResource(Connections connections, MachineKeys keys, AuditTrail trail, SecurityLog security) {
        this.security = security;
        this.keys = keys;
        this.trail = trail;
        this.connections = connections;
    }

    /// `machine` is the name under which the hardware is known here; `token` is null for one that showed no key.
    record Answer(
            FleetId fleet,
            MachineId machine,
            Verdict eligibility,
            @JsonInclude(JsonInclude.Include.NON_NULL) NodeToken token) {}

    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Connect a machine with an onboarding token",
            description = "The call is idempotent. A machine is identified by its hardware ID, or by its name if that"
                    + " ID is a placeholder. For a registered machine, the call updates the facts and does not"
                    + " count as a use of the token, unless the machine presents a new key. Its name may differ"
                    + " from the registered one in case, in its domain or by NetBIOS truncation. Clones share a hardware"
                    + " ID, so any other name is a conflict unless the fleet already lists it. `licence` and `optIn` are set by an operator"
                    + " and must not be reported.")
    @APIResponse(responseCode = "201", description = "The machine was added to the fleet")
    @APIResponse(responseCode = "200", description = "The machine was already registered, and its facts were updated")
    @APIResponse(responseCode = "401", description = "The onboarding token or the proof is not valid")
    @APIResponse(responseCode = "409", description = "The hardware ID or the name belongs to another machine")
    @APIResponse(responseCode = "422", description = "The token is an agent package's, and the fleet lacks the machine")
    @Parameter(
            name = Proof.DPOP,
            in = ParameterIn.HEADER,
            description = "A proof of the machine's key (RFC 9449)",
            schema = @Schema(type = SchemaType.STRING))
    public Uni<RestResponse<Answer>> connect(
            @RestHeader(HttpHeaders.AUTHORIZATION) String authorization,
            @Context HttpServerRequest request,
            ConnectBody body) {
        if (authorization == null || !authorization.startsWith(SCHEME)) {
            throw new NotAdmitted();
        }
        Secret secret = new Secret(authorization.substring(SCHEME.length()).strip());
        AuditedRequest audited = trail.request();
        Uni<String> key = request.headers().contains(Proof.DPOP)
                ? keys.proven(request)
                : Uni.createFrom().nullItem();
        return key.flatMap(thumbprint ->
                connect(secret, new Applicant(body.connection(), thumbprint, audited), SecurityLog.address(request)));
    }

    private Uni<RestResponse<Answer>> connect(Secret secret, Applicant applicant, String address) {
        Uni<NodeToken> token = applicant.thumbprint() == null
                ? Uni.createFrom().nullItem()
                : keys.token(applicant.thumbprint(), issued -> security.issued(issued, address));
        return connections.connect(secret, applicant).flatMap(connected -> token.map(made -> answer(connected, made)));
    }

    private static RestResponse<Answer> answer(Connections.Connected connected, NodeToken token) {
        return RestResponse.status(
                connected.isNew() ? RestResponse.Status.CREATED : RestResponse.Status.OK,
                new Answer(connected.fleet(), connected.machine(), connected.eligibility(), token));
    }
}
