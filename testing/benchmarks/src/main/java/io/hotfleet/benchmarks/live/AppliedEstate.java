package io.hotfleet.benchmarks.live;

import io.hotfleet.benchmarks.GeneratedEstate;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.client.ServiceClient;
import java.net.http.HttpRequest.BodyPublishers;
import org.jspecify.annotations.NullMarked;

/// Makes an estate a live fleet, as `hotfleet apply` and `hotfleet resume` do.
@NullMarked
final class AppliedEstate {
    private static final String BOUNDARY = "estate-boundary";

    private AppliedEstate() {}

    static void start(PatchProcess patch, String fleet, GeneratedEstate estate) {
        String part = "--" + BOUNDARY + "\r\nContent-Disposition: form-data; name=";
        String form = part + "\"fleet\"\r\n\r\n" + fleet + "\r\n" + part + "\"files\"; filename=\"estate.json\"\r\n\r\n"
                + estate.json() + "\r\n--" + BOUNDARY + "--\r\n";
        ServiceClient simulator = patch.client(Service.SIMULATOR);
        ServiceClient.json(simulator.send(simulator
                .request("api/v1/apply")
                .header("Content-Type", "multipart/form-data; boundary=" + BOUNDARY)
                .POST(BodyPublishers.ofString(form))
                .build()));
        new LiveFleet(patch.client(), fleet, estate.machines().size(), "").post("resume", "{}");
    }
}
