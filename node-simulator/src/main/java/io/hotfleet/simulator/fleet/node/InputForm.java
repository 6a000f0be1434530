package io.hotfleet.simulator.fleet.node;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.hotfleet.domain.simulation.UpdateCycle;
import io.hotfleet.hotpatch.manifest.Manifest;
import io.hotfleet.hotpatch.signature.SignatureFault;
import io.hotfleet.node.workflow.Fault;
import io.hotfleet.node.workflow.NodeInput;
import io.hotfleet.node.workflow.Offer;
import io.hotfleet.node.workflow.Offer.SignatureCheck;
import io.hotfleet.node.workflow.Vbs;
import io.hotfleet.planner.simulation.AgentAnswer;
import io.hotfleet.postgres.StoredJson;
import io.hotfleet.simulator.fleet.FleetReleases;
import io.hotfleet.simulator.fleet.Spelling;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/// What happened to a node from outside, as it is stored: only the members that its type needs.
///
/// @param signature what the check of an offered package found
/// @param digest of a package that was found intact; absent where what is in the release is made up
/// @param until end of an entitlement; absent for none
/// @param others the other updates that an offer or a restart installs
/// @param cycle how long the agent takes for this work; absent if the node draws its own times
/// @param answer why the agent has refused a restart
@JsonInclude(JsonInclude.Include.NON_NULL)
@RegisterForReflection(registerFullHierarchy = true)
public record InputForm(
        Type type,
        String kb,
        String signature,
        String digest,
        String fault,
        Integer value,
        String enabler,
        Boolean on,
        Instant until,
        List<String> others,
        @Schema(hidden = true) UpdateCycle cycle,
        @Schema(hidden = true) AgentAnswer answer) {

    private InputForm(
            Type type,
            String kb,
            String signature,
            String digest,
            String fault,
            Integer value,
            String enabler,
            Boolean on,
            Instant until) {
        this(type, kb, signature, digest, fault, value, enabler, on, until, null, null, null);
    }

    private static final ObjectMapper JSON = JsonMapper.builder()
            .addModule(new JavaTimeModule())
            .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
            .build();

    /// Part of the log: a name never changes.
    public enum Type {
        @JsonProperty("offer")
        OFFER,
        @JsonProperty("fault")
        FAULT,
        @JsonProperty("heal")
        HEAL,
        @JsonProperty("restart")
        RESTART,
        @JsonProperty("withdrawal")
        WITHDRAWAL,
        @JsonProperty("entitlement")
        ENTITLEMENT,
        @JsonProperty("vbs")
        VBS,
        @JsonProperty("offline")
        OFFLINE,
        @JsonProperty("shutdown")
        SHUTDOWN,
        @JsonProperty("online")
        ONLINE,
        @JsonProperty("restart-refused")
        RESTART_REFUSED,
        @JsonProperty("reconnect")
        RECONNECT
    }

    /// Whether this input makes the node restart, at once or in a later step.
    public boolean restarts() {
        return type == Type.WITHDRAWAL
                || type == Type.RESTART
                || (type == Type.FAULT && Spelling.of(Fault.POWER_LOSS).equals(fault));
    }

    /// Made-up contents, with no package around them.
    public static InputForm offer(String kb) {
        return new InputForm(Type.OFFER, kb, Spelling.of(SignatureCheck.INTACT), null, null, null, null, null, null);
    }

    /// @param fault what is wrong with the package of this digest
    public static InputForm offer(String kb, String digest, Optional<SignatureFault> fault) {
        return fault.map(found -> new InputForm(
                        Type.OFFER,
                        kb,
                        Spelling.of(Offer.SignatureCheck.of(found)),
                        null,
                        null,
                        null,
                        null,
                        null,
                        null))
                .orElseGet(() -> new InputForm(
                        Type.OFFER, kb, Spelling.of(SignatureCheck.INTACT), digest, null, null, null, null, null));
    }

    /// Whether it is an offer of this package; of one that was broken the digest is not kept.
    boolean offers(String offeredKb, String offeredDigest) {
        boolean intact = Spelling.of(SignatureCheck.INTACT).equals(signature);
        return type == Type.OFFER && offeredKb.equals(kb) && (!intact || offeredDigest.equals(digest));
    }

    public static InputForm fault(Fault fault, int value) {
        return new InputForm(Type.FAULT, null, null, null, Spelling.of(fault), value, null, null, null);
    }

    public InputForm with(List<String> kbs) {
        return kbs.isEmpty()
                ? this
                : new InputForm(type, kb, signature, digest, fault, value, enabler, on, until, kbs, cycle, answer);
    }

    public InputForm taking(UpdateCycle times) {
        return new InputForm(type, kb, signature, digest, fault, value, enabler, on, until, others, times, answer);
    }

    public static InputForm refusal(AgentAnswer why) {
        return new InputForm(Type.RESTART_REFUSED, null, null, null, null, null, null, null, null, null, null, why);
    }

    /// Whether it injects or clears this fault.
    public boolean concerns(Fault which) {
        return Spelling.of(which).equals(fault);
    }

    public static InputForm heal(Fault fault) {
        return new InputForm(Type.HEAL, null, null, null, Spelling.of(fault), null, null, null, null);
    }

    public static InputForm of(Type plain) {
        return new InputForm(plain, null, null, null, null, null, null, null, null);
    }

    /// Of a cumulative update or baseline.
    public static InputForm removal(String kb) {
        return new InputForm(Type.WITHDRAWAL, kb, null, null, null, null, null, null, null);
    }

    static InputForm entitlement(Instant until) {
        return new InputForm(Type.ENTITLEMENT, null, null, null, null, null, null, null, until);
    }

    public static InputForm vbs(Vbs.Enabler enabler, boolean on) {
        return new InputForm(Type.VBS, null, null, null, null, null, Spelling.of(enabler), on, null);
    }

    /// @param packages what is in those that the fleet's nodes were offered, by their digests
    NodeInput input(FleetReleases releases, String product, Function<String, Manifest> packages) {
        NodeInput input =
                switch (type) {
                    case OFFER ->
                        new NodeInput.Offered(
                                digest == null
                                        ? releases.offer(
                                                product,
                                                kb,
                                                Spelling.choice(SignatureCheck.class, signature, "signature"))
                                        : releases.offer(packages.apply(digest)),
                                others == null ? List.of() : others);
                    case FAULT -> new NodeInput.Injected(Spelling.choice(Fault.class, fault, "fault"), value);
                    case HEAL -> new NodeInput.Healed(Spelling.choice(Fault.class, fault, "fault"));
                    case RESTART -> others == null ? new NodeInput.RestartAsked() : new NodeInput.OthersOffered(others);
                    case WITHDRAWAL -> kb == null ? new NodeInput.WithdrawalAsked() : new NodeInput.RemovalAsked(kb);
                    case OFFLINE, SHUTDOWN -> new NodeInput.SwitchedOff(type == Type.SHUTDOWN);
                    case RESTART_REFUSED -> new NodeInput.RestartRefused();
                    case RECONNECT -> new NodeInput.ReconnectScriptRan();
                    case ONLINE -> new NodeInput.SwitchedOn();
                    case ENTITLEMENT -> new NodeInput.Entitled(until == null ? 0 : until.getEpochSecond());
                    case VBS -> new NodeInput.VbsSwitched(Spelling.choice(Vbs.Enabler.class, enabler, "enabler"), on);
                };
        return cycle == null ? input : new NodeInput.Paced(input, cycle);
    }

    String json() {
        return StoredJson.write(JSON, this);
    }

    static InputForm read(String json) {
        try {
            return JSON.readValue(json, InputForm.class);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("A stored node input cannot be read", e);
        }
    }
}
