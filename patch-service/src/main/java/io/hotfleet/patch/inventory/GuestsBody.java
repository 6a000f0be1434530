package io.hotfleet.patch.inventory;

import io.hotfleet.planner.cluster.ReportedVm;
import io.hotfleet.rest.JsonBody;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The virtual machines that a host lists.
@JsonBody(itemsMax = ReportedVm.PER_HOST_MAX)
record GuestsBody(
        @NotNull @Size(max = ReportedVm.PER_HOST_MAX) List<@NotNull @Valid ListedVm> vms) {
    private static final int NAME_CHARACTERS_MAX = 255;

    record ListedVm(
            @NotNull @Size(max = NAME_CHARACTERS_MAX) String name,
            @Size(max = NAME_CHARACTERS_MAX) @Nullable String computerName,
            @Size(max = NAME_CHARACTERS_MAX) @Nullable String hardwareId,
            @NotNull Boolean running,
            @NotNull Boolean clustered,
            @Nullable Boolean autoStart) {}

    List<ReportedVm> reported() {
        return vms.stream()
                .map(vm -> new ReportedVm(
                        vm.name(),
                        vm.computerName(),
                        vm.hardwareId(),
                        vm.running(),
                        vm.clustered(),
                        Boolean.FALSE.equals(vm.autoStart())))
                .toList();
    }
}
