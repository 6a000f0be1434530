package io.hotfleet.clusternode.agent;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// The token that a service is shown. Others renew it: it is read for each call.
public record TokenFile(Optional<Path> file) {
    /// @throws IOException if it cannot be read now
    public HttpRequest.Builder shownIn(HttpRequest.Builder request) throws IOException {
        return file.isEmpty()
                ? request
                : request.setHeader(
                        "Authorization",
                        "Bearer " + Files.readString(file.get()).strip());
    }
}
