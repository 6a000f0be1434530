package walk;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.File;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import licensing.api.CostsApi;
import licensing.api.EntitlementsApi;
import patch.api.ReleasesApi;
import patch.api.TrackApi;
import simulator.api.ChecksApi;
import simulator.api.LintsApi;
import simulator.api.RehearsalsApi;
import simulator.model.CheckJson;
import simulator.model.RehearsalJson;

/// The questions of the README, asked with generated clients alone. Arguments: the examples, then three addresses.
class Walk {
    public static void main(String[] arguments) throws Exception {
        askSimulator(arguments[3], arguments[0]);
        askPatch(arguments[2]);
        askLicensing(arguments[1]);
    }

    private static void askSimulator(String address, String examples) throws Exception {
        var client = new simulator.ApiClient().setRequestInterceptor(Walk::signIn);
        client.updateBaseUri(address);
        List<File> contoso = List.of(new File(examples, "contoso.yaml"));
        Object fleet = new YAMLMapper().readValue(contoso.getFirst(), Object.class);

        var rehearsals = new RehearsalsApi(client);
        var begun = rehearsals.rehearsalResourceBeginWithFiles(new RehearsalJson().fleet(fleet).from("2025-01"), null);
        rehearsals.rehearsalResourceEvents(begun.getId());
        var report = rehearsals.rehearsalResourceReport(begun.getId(), "en");
        var cost = report.getStrategies().get("HOTPATCH").getCost();
        IO.println("rehearse " + report.getSaved().getRestarts() + " " + cost.getTotal().intValue());

        var checks = new ChecksApi(client);
        var check = checks.checkResourceCheckFiles(new CheckJson().fleet(fleet).at("2025-01-01"));
        IO.println("check " + check.getEligibility().getEligible() + " " + check.getServers());
        // this generator sends an optional file always
        File none = Files.writeString(Path.of("releases.json"), "[]").toFile();
        var explained = checks.explanationResourceExplain(contoso, List.of("legacy-01"), none, "2025-01-01", false, "en", List.of());
        IO.println("explain " + explained.getFirst().getNext().getGate());
        var compliance = checks.complianceResourceComply(contoso, none, "2026-11-30", false, "en", List.of());
        IO.println("compliance " + compliance.getMachines().size());
        var lint = new LintsApi(client).lintResourceLint(List.of(new File(examples, "template.json")));
        IO.println("lint " + lint.getFiles().size());
    }

    private static void askPatch(String address) throws Exception {
        var client = new patch.ApiClient().setRequestInterceptor(Walk::signIn);
        client.updateBaseUri(address);
        var whatIf = new TrackApi(client).trackResourceWhatIf("KB5048794", "windows-server-2025", null, null);
        IO.println("what-if " + whatIf.getReleaseDate() + " " + whatIf.getNextBaseline());
        var page = new ReleasesApi(client).releaseResourceList(null, "2025-01", null, null, null, "2025-01", null);
        IO.println("releases " + page.getItems().getFirst().getMonth() + " " + Objects.toString(page.getNext(), "end"));
    }

    private static void askLicensing(String address) throws Exception {
        var client = new licensing.ApiClient().setRequestInterceptor(Walk::signIn);
        client.updateBaseUri(address);
        List<String> amounts = new CostsApi(client).pricePlanResourcePlans().getItems().stream()
                .filter(plan -> plan.getName().equals("dated"))
                .flatMap(plan -> plan.getPeriods().stream())
                .map(period -> period.getAmount())
                .toList();
        IO.println("prices " + String.join(" ", amounts));
        Object key = new EntitlementsApi(client).keySetResourceKeys().getKeys().getFirst();
        IO.println("keys " + ((Map<?, ?>) key).get("kty"));
    }

    private static void signIn(HttpRequest.Builder request) {
        request.header("Authorization", "Bearer " + System.getenv("HOTFLEET_TOKEN"));
    }
}
