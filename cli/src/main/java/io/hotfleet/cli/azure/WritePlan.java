package io.hotfleet.cli.azure;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.azure.ArmClient;
import io.hotfleet.azure.AzureFailure;
import io.hotfleet.stack.Failure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// The requests that bring machines from the state they are in to the one that is wanted; none where that is the same.
public final class WritePlan {
    private static final Duration OPERATION_WAIT_MAX = Duration.ofMinutes(20);

    private final ArmClient arm;
    private final List<Write> writes = new ArrayList<>();
    private final List<String> unchanged = new ArrayList<>();

    private record Write(AzureMachine machine, MachineSetting setting, String before, String wanted, ObjectNode body) {
        /// Only what is created is told its location.
        boolean creates() {
            return body.has("location");
        }

        String request() {
            return (creates() ? "PUT " : "PATCH ") + setting.path(machine);
        }
    }

    public WritePlan(ArmClient arm) {
        this.arm = arm;
    }

    /// Plans from what Resource Manager says now, as Resource Graph lags behind.
    public void hotpatching(AzureMachine machine, List<MachineSetting> settings, String wanted) {
        JsonNode resource = arm.get(MachineSetting.OPT_IN.path(machine)).body();
        String system = resource.at(machine.isArc() ? "/properties/osType" : "/properties/storageProfile/osDisk/osType")
                .asText();
        if (!system.equalsIgnoreCase("windows")) {
            throw Failure.badInput(machine.name() + " is not known to run Windows; nothing was changed");
        }
        for (MachineSetting setting : settings) {
            ObjectNode body = setting.body(wanted);
            if (setting == MachineSetting.OPT_IN) {
                add(new Write(machine, setting, setting.read(resource), wanted, body), setting.remark(resource));
            } else if (machine.isArc()) {
                Optional<JsonNode> profile = arm.find(setting.path(machine));
                if (profile.isEmpty()) {
                    body.put("location", resource.path("location").asText());
                }
                add(
                        new Write(
                                machine,
                                setting,
                                profile.map(setting::read).orElse(MachineSetting.DISABLED),
                                wanted,
                                body),
                        "");
            } else {
                unchanged.add(machine.name() + ": a virtual machine of Azure has no licence to switch");
            }
        }
    }

    public void tag(AzureMachine machine, String wave) {
        String before = machine.wave().isEmpty() ? MachineSetting.NOT_SET : machine.wave();
        add(new Write(machine, MachineSetting.WAVE_TAG, before, wave, MachineSetting.WAVE_TAG.body(wave)), "");
    }

    /// How many machines would be changed.
    public long machines() {
        return writes.stream().map(Write::machine).distinct().count();
    }

    public void describe(Consumer<String> lines) {
        unchanged.forEach(lines);
        for (Write write : writes) {
            lines.accept("%s: %s %s -> %s".formatted(write.machine.name(), write.setting, write.before, write.wanted));
            lines.accept("  " + write.request());
            lines.accept("  " + write.body);
        }
    }

    /// One write after the other, until the first that fails. None is sent before the journal has it.
    public void apply(int machinesMax, Journal journal, Consumer<String> lines) {
        if (machines() > machinesMax) {
            throw Failure.badInput("%d machines would be changed, --max allows %d; nothing was changed"
                    .formatted(machines(), machinesMax));
        }
        for (int done = 0; done < writes.size(); done++) {
            Write write = writes.get(done);
            journal.append(List.of(entry(write, "started")));
            try {
                String after = send(write);
                journal.append(List.of(entry(write, "succeeded").put("after", after)));
                lines.accept("%s: %s is now %s".formatted(write.machine.name(), write.setting, after));
            } catch (AzureFailure failure) {
                journal.append(List.of(entry(write, "failed").put("reason", failure.getMessage())));
                throw Failure.of("%s: %s (%d of %d writes are done; the same command goes on from there)"
                        .formatted(write.machine.name(), failure.getMessage(), done, writes.size()));
            }
        }
    }

    private void add(Write write, String remark) {
        if (MachineSetting.meets(write.before, write.wanted)) {
            unchanged.add("%s: %s is %s already".formatted(write.machine.name(), write.setting, write.before) + remark);
        } else {
            writes.add(write);
        }
    }

    private String send(Write write) {
        String path = write.setting.path(write.machine);
        arm.await(write.creates() ? arm.put(path, write.body) : arm.patch(path, write.body), OPERATION_WAIT_MAX);
        JsonNode resource = arm.get(path).body();
        String after = write.setting.read(resource);
        if (!MachineSetting.meets(after, write.wanted)) {
            throw new AzureFailure(
                    "Azure accepted the request, but the %s reads as %s".formatted(write.setting, after));
        }
        return after + write.setting.remark(resource);
    }

    private ObjectNode entry(Write write, String outcome) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("outcome", outcome)
                .put("user", System.getProperty("user.name"))
                .put("identity", arm.identity())
                .put("request", write.request())
                .put("setting", write.setting.toString())
                .put("before", write.before)
                .put("wanted", write.wanted);
    }
}
