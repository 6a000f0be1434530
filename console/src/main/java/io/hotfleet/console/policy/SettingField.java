package io.hotfleet.console.policy;

import io.hotfleet.domain.apply.ChangeWords;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.SettingType;
import io.hotfleet.domain.message.Message;
import io.hotfleet.rest.ProblemException;
import io.quarkus.qute.TemplateData;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The form field of a setting with a simple type, which the tag `settingFields` shows.
///
/// @param faults the name under which patch-service reports a fault of the setting
/// @param control `select`, `checkbox`, `lines`, `limit` or `text`
/// @param optional whether the setting has no default that could be shown
@NullMarked
@TemplateData
public record SettingField(
        String key,
        String faults,
        Message label,
        String control,
        String text,
        String example,
        boolean optional,
        List<Option> options) {
    @TemplateData
    public record Option(String word, Message label) {}

    static SettingField of(PolicySetting<?> setting, String text) {
        boolean optional = setting.fallback() == null;
        String control =
                switch (setting.type()) {
                    case SettingType.Choice<?> _ -> "select";
                    case SettingType.Flag() -> "checkbox";
                    case SettingType.Texts _ -> "lines";
                    case SettingType.Minutes _, SettingType.Count _ when optional -> "limit";
                    default -> "text";
                };
        String example =
                switch (setting.type()) {
                    case SettingType.Texts texts -> texts.example();
                    case SettingType.Minutes() ->
                        setting.fallback() instanceof Integer minutes ? Fields.duration(minutes) : "30m, 12h, 2d";
                    case SettingType.Schedule() -> "mon-fri 18:00-23:00";
                    default -> "";
                };
        List<Option> options = setting.type() instanceof SettingType.Choice<?> choice
                ? choice.constants().stream()
                        .map(constant -> new Option(PolicySetting.word(constant), ChangeWords.value(constant)))
                        .toList()
                : List.of();
        return new SettingField(
                setting.key(), setting.field(), setting.label(), control, text, example, optional, options);
    }

    /// What [#entered] reads back.
    static String text(PolicySetting<?> setting, Policy policy) {
        // The default of a duration can differ from stating it, so the field stays empty.
        boolean isDuration = setting.type() instanceof SettingType.Minutes;
        return switch (isDuration ? setting.setIn(policy) : setting.inEffect(policy)) {
            case Integer minutes when isDuration -> Fields.duration(minutes);
            case List<?> lines -> lines.stream().map(String::valueOf).collect(Collectors.joining("\n"));
            case null -> "";
            case Object value -> PolicyForm.plain(value);
        };
    }

    /// Null for the default. The service checks the limits.
    static @Nullable Object entered(PolicySetting<?> setting, String text) {
        String pointer = "/" + setting.key();
        return switch (setting.type()) {
            case SettingType.Flag() -> text.equals("true");
            case SettingType<?> _ when text.isEmpty() -> null;
            case SettingType.Minutes() -> Fields.minutes(pointer, text).orElseThrow();
            case SettingType.Count _ -> Fields.whole(pointer, text).orElseThrow();
            case SettingType.Texts _ ->
                text.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
            case SettingType.Choice<?> choice when choice.words().contains(text) -> choice.constant(text);
            case SettingType.Choice<?> choice ->
                throw ProblemException.invalid(pointer, "must be one of " + String.join(", ", choice.words()));
            case SettingType.Schedule() -> text;
            default -> throw new IllegalArgumentException(setting + " needs a form of its own");
        };
    }
}
