package io.hotfleet.report.scenario;

import org.eclipse.microprofile.openapi.annotations.media.Schema;

/// The state in which a scenario has left one of node-simulator's machines.
public record NodeAtEnd(
        @Schema(description = "The machine's name.") String machine,
        @Schema(description = "Whether Windows is running.") boolean up,

        @Schema(description = "The newest update that is in effect while it runs.")
        String kb,

        @Schema(description = "Virtualization-based security: off, configured or running.")
        String vbs,

        @Schema(description = "The functions that hotpatches have redirected.")
        int hooks,

        @Schema(description = "The memory that hotpatches occupy, in KiB.")
        int patchKiB) {}
