package io.hotfleet.patch.fleet.declaration;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.access.Caller;
import io.hotfleet.apply.ApplyRequest;
import io.hotfleet.apply.Consent;
import io.hotfleet.apply.Declaration;
import io.hotfleet.apply.FleetApplier;
import io.hotfleet.apply.Registry;
import io.hotfleet.domain.apply.ApplyResult;
import io.hotfleet.domain.apply.DeclarationResult;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.patch.testing.Api;
import io.hotfleet.rest.FleetId;
import io.quarkus.arc.Arc;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Applies files to one fleet as `apply` does, through the REST API of the service under test.
record FilesOverRest(FleetId id, ObjectMapper json) implements Registry {
    private static final Instant NOW = Instant.parse("2026-12-01T00:00:00Z");

    String path() {
        return "fleets/" + id;
    }

    /// Confirms every loss.
    ApplyResult run(boolean dryRun, boolean prune, String... texts) {
        return run(dryRun, prune, new Consent(true, null, List.of(), List.of(), List.of()), texts);
    }

    ApplyResult run(boolean dryRun, boolean prune, Consent consent, String... texts) {
        List<Source> files = new ArrayList<>();
        for (String text : texts) {
            String name = "file" + files.size()
                    + (text.startsWith("[") ? ".json" : text.startsWith("name") ? ".csv" : ".yaml");
            files.add(new Source(name, () -> new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8))));
        }
        ApplyRequest request = new ApplyRequest(files, id.value(), dryRun, prune, false, null, null, consent);
        return FleetApplier.of(request, Caller.service("test"), VendorFiles.shipped(), NOW, this)
                .apply(this, FleetApplier.Nodes.NONE);
    }

    @Override
    public Optional<Registry.Registered> find(FleetId fleet) {
        return Optional.of(path())
                .filter(_ -> Api.call("GET", path(), null).status() == 200)
                .map(_ -> new Registry.Registered(
                        false,
                        new Registry.Definition(
                                1,
                                null,
                                List.of(),
                                json.convertValue(Api.get(path()).at("/definition/policy"), Policy.class))));
    }

    @Override
    public List<String> machines(FleetId fleet) {
        return Arc.container().instance(DeclarationService.class).get().machines(fleet);
    }

    @Override
    public DeclarationResult preview(FleetId fleet, Declaration declaration, boolean prune) {
        return send("POST", "/declaration/preview?prune=" + prune, declaration);
    }

    @Override
    public DeclarationResult apply(FleetId fleet, Declaration declaration, boolean prune) {
        return send("PUT", "/declaration?prune=" + prune, declaration);
    }

    /// Without facts, licensing-service is not called.
    private DeclarationResult send(String method, String below, Declaration declaration) {
        JsonNode body = json.valueToTree(declaration);
        body.findParents("facts").forEach(machines -> ((ObjectNode) machines).remove("facts"));
        return json.convertValue(
                Api.call(method, path() + below, body.toString()).ok(), DeclarationResult.class);
    }
}
