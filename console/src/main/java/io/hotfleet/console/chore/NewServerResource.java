package io.hotfleet.console.chore;

import io.hotfleet.api.MachineRow;
import io.hotfleet.console.fleet.Inventory;
import io.hotfleet.console.fleet.Rollouts;
import io.hotfleet.console.page.Address;
import io.hotfleet.console.page.Mistake;
import io.hotfleet.console.preview.Confirmations;
import io.hotfleet.console.rehearsal.AppliedFiles;
import io.hotfleet.domain.Product;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.planner.action.PreviewRequest;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.windows.HostName;
import io.hotfleet.windows.MachineRole;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.RunOnVirtualThread;
import io.vertx.core.buffer.Buffer;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestQuery;
import org.jboss.resteasy.reactive.client.api.ClientMultipartForm;
import org.jspecify.annotations.Nullable;

/// Adds a stand-alone server as a table of one row, which leaves the rest of the fleet as it is.
@Path("/fleets/{fleet}/new-server")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class NewServerResource {
    private static final String CONTROLLER = "domain-controller";

    /// The domains of further controllers are known only from their names and groups.
    private static final int DOMAIN_QUERIES_MAX = 100;

    private static final Map<String, Product> PRODUCTS = products();
    private static final List<String> SYSTEMS = List.copyOf(PRODUCTS.keySet());

    private final Edits edits;
    private final AppliedFiles patch;
    private final Inventory inventory;
    private final Rollouts rollouts;
    private final Confirmations confirmations;

    NewServerResource(
            @RestClient Edits edits,
            @RestClient AppliedFiles patch,
            @RestClient Inventory inventory,
            @RestClient Rollouts rollouts,
            Confirmations confirmations) {
        this.confirmations = confirmations;
        this.edits = edits;
        this.patch = patch;
        this.inventory = inventory;
        this.rollouts = rollouts;
    }

    private record Server(
            @Nullable String name,
            @Nullable String system,
            @Nullable String roles,
            @Nullable String domain,
            @Nullable String ring,
            @Nullable String window) {}

    record NewServer(String fleet, String name, String ring, List<String> systems, List<String> rings)
            implements TemplateInstance {}

    @GET
    public TemplateInstance show(@PathParam("fleet") String fleet, @RestQuery @Nullable String name) {
        Policy policy = edits.policy(fleet);
        return new NewServer(
                fleet,
                Objects.toString(name, ""),
                policy.ringName(policy.broadRing()),
                SYSTEMS,
                SelectionResource.rings(policy));
    }

    @POST
    @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
    public Response add(@PathParam("fleet") String fleet, MultivaluedMap<String, String> submitted) {
        Server form = new Server(
                submitted.getFirst("name"),
                submitted.getFirst("system"),
                submitted.getFirst("roles"),
                submitted.getFirst("domain"),
                submitted.getFirst("ring"),
                submitted.getFirst("window"));
        Policy policy = edits.policy(fleet);

        String name = Address.required("/name", form.name);
        if (!HostName.isValid(name)) {
            throw new Mistake("/name", Mistake.Kind.NOT_HOST_NAME, name);
        }
        if (GroupResource.spelled(inventory, fleet, name).isPresent()) {
            throw new Mistake("/name", Mistake.Kind.NAME_TAKEN, name);
        }
        int ring = SelectionResource.rings(policy).indexOf(Address.required("/ring", form.ring));
        if (ring < 0) {
            throw ProblemException.invalid("/ring", "is not a ring of the fleet");
        }
        Product product = PRODUCTS.get(Address.required("/system", form.system));
        if (product == null) {
            throw ProblemException.invalid("/system", "is not one of the listed Windows versions");
        }
        Window window =
                Address.orNull(form.window) == null && policy.windowOfRing(ring) != null ? null : window(form, policy);
        List<String> roles = roles(form);
        String domain = Address.orNull(form.domain);
        if (domain != null && !HostName.isValid(domain)) {
            throw new Mistake("/domain", Mistake.Kind.NOT_HOST_NAME, domain);
        }
        List<Edits.Group> groups =
                roles.contains(CONTROLLER) ? controllerGroups(fleet).joinedBy(name, domain) : List.of();
        Edits.MachineEdit move =
                policy.rings().size() > 1 ? new Edits.MachineEdit(List.of(name), form.ring, null) : null;

        Map<String, Object> machine =
                new HashMap<>(Map.of("machine", name, "product", product.id(), "kb", "unknown", "roles", roles));
        machine.compute("window", (_, _) -> window);
        PreviewRequest change = PreviewRequest.addMachine(machine, groups, move);
        return confirmations.orSave(fleet, submitted, change, () -> {
            register(fleet, name, form, window);
            if (move != null) {
                edits.edit(fleet, move);
            }
            if (!groups.isEmpty()) {
                edits.putGroups(fleet, groups);
            }
            return Address.seeOther("/fleets/{fleet}/machines/{machine}", fleet, name);
        });
    }

    /// @param window null if it has its ring's
    private void register(String fleet, String name, Server form, @Nullable Window window) {
        String row = Stream.of(
                        name,
                        Address.required("/system", form.system),
                        String.join(";", roles(form)),
                        window == null ? "" : window.text(),
                        Objects.toString(Address.orNull(form.domain), ""))
                .map(cell -> '"' + cell.replace("\"", "\"\"") + '"')
                .collect(Collectors.joining(","));
        // Until it is in its ring it may have no window, but it has no agent yet either.
        patch.apply(
                /* withoutPlans= */ true,
                ClientMultipartForm.create()
                        .attribute("fleet", fleet, null)
                        .attribute("anyTime", String.valueOf(window == null), null)
                        .attribute("columns", TableChoices.ONLY, null)
                        // It may have the name of a retired one.
                        .attribute("overwriteEdits", "all", null)
                        .attribute("yes", "true", null)
                        .binaryFileUpload(
                                "files",
                                "form.csv",
                                Buffer.buffer("name,product,roles,window,domain\n" + row + "\n"),
                                MediaType.APPLICATION_OCTET_STREAM));
    }

    private static Window window(Server form, Policy policy) {
        Window window = Address.window("/window", form.window);
        if (window.name() != null && policy.scheduleName(window.name()).isEmpty()) {
            throw new Mistake("/window", Mistake.Kind.NOT_SCHEDULE, window.name());
        }
        if (window.name() == null && window.zone() == null && policy.zone() == null) {
            throw ProblemException.invalid(
                    "/window", "needs a time zone such as Europe/Berlin at its end, because the fleet has none");
        }
        return window;
    }

    private static List<String> roles(Server form) {
        return Stream.of(Objects.toString(form.roles, "").split("[,;]", -1))
                .map(MachineRole::named)
                .filter(role -> !role.isEmpty())
                .toList();
    }

    private static Map<String, Product> products() {
        Map<String, Product> byName = new LinkedHashMap<>();
        for (String year : List.of("2025", "2022", "2019", "2016")) {
            Product product = Product.of("windows-server-" + year).orElseThrow();
            byName.put("Windows Server " + year + " Standard", product);
            byName.put("Windows Server " + year + " Datacenter", product);
        }
        byName.put("Windows Server 2025 Datacenter: Azure Edition", Product.SERVER_2025);
        byName.put("Windows Server 2022 Datacenter: Azure Edition", Product.SERVER_2022_AZURE_EDITION);
        return byName;
    }

    private ControllerGroups controllerGroups(String fleet) {
        List<String> controllers =
                inventory.machines(fleet, Map.of("role", CONTROLLER, "limit", "1000")).items().stream()
                        .map(MachineRow::machine)
                        .toList();
        MachineGroup.Kind kind = MachineGroup.Kind.DOMAIN_CONTROLLERS;
        List<MachineGroup> groups = rollouts.groups(fleet).items().stream()
                .filter(group -> group.kind().equals(kind.word()))
                .map(group -> new MachineGroup(group.group(), kind, group.machines()))
                .toList();
        Map<String, String> facts = new HashMap<>();
        for (String controller : controllers.subList(0, Math.min(controllers.size(), DOMAIN_QUERIES_MAX))) {
            inventory.machine(fleet, controller).explanation().facts().stream()
                    .filter(fact -> fact.fact().equals(Fact.DOMAIN.json())
                            && !fact.value().equals("unknown"))
                    .forEach(fact -> facts.put(controller, fact.value()));
        }
        return new ControllerGroups(controllers, groups, facts);
    }
}
