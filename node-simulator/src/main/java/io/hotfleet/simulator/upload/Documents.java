package io.hotfleet.simulator.upload;

import io.hotfleet.report.Document;
import io.hotfleet.report.Format;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Request;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.Variant;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Content negotiation for results that are computed from uploaded files.
@NullMarked
public final class Documents {
    private Documents() {}

    /// The document in the format that the `Accept` header prefers, and otherwise as JSON.
    public static Response response(Document document, Request request) {
        List<Format> formats = document.formats();
        List<Variant> offered = Variant.mediaTypes(
                        formats.stream().map(Documents::mediaType).toArray(MediaType[]::new))
                .build();
        Variant chosen = request.selectVariant(offered);
        Format format = chosen == null ? Format.JSON : formats.get(offered.indexOf(chosen));
        return Response.ok(document.render(format), mediaType(format)).build();
    }

    private static MediaType mediaType(Format format) {
        MediaType type = MediaType.valueOf(format.mediaType());
        return type.getType().equals("text") ? type.withCharset("UTF-8") : type;
    }
}
