package io.hotfleet.domain.message;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Every [MessageCode], by its name.
public final class MessageCodes {
    static final Map<String, MessageCode> ALL = byName(
            ActionText.values(),
            ApplicationOutageText.values(),
            ChangeText.values(),
            CheckText.values(),
            CommonText.values(),
            ConditionText.values(),
            EmergencyText.values(),
            ClaimText.values(),
            ExposureText.values(),
            HostText.values(),
            StepText.values(),
            HealthText.values(),
            HoldText.values(),
            InputText.values(),
            InterruptionText.values(),
            WindowText.values(),
            MonthText.values(),
            OutageText.values(),
            PaceText.values(),
            PageText.values(),
            ProblemText.values(),
            RolloutReason.values(),
            ScenarioText.values(),
            StatusText.values(),
            StressText.values(),
            SetupText.values(),
            ColumnText.values(),
            TrackText.values(),
            WaitText.values(),
            WindowsError.values());

    private MessageCodes() {}

    public static Collection<MessageCode> all() {
        return List.copyOf(ALL.values());
    }

    private static Map<String, MessageCode> byName(MessageCode[]... enums) {
        Map<String, MessageCode> codes = new HashMap<>();
        for (MessageCode[] constants : enums) {
            for (MessageCode code : constants) {
                if (codes.put(code.name(), code) != null) {
                    throw new IllegalStateException("Two message codes have the name " + code.name());
                }
            }
        }
        return codes;
    }
}
