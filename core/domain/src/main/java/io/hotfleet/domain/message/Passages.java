package io.hotfleet.domain.message;

import java.math.BigDecimal;
import java.text.NumberFormat;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Fills the [Wording] of one message. Unlike `MessageFormat`, it keeps times and English passages apart from the rest.
final class Passages {
    private static final int DECIMALS_MAX = 6;

    private final List<Passage> passages = new ArrayList<>();
    private final Locale locale;
    private final boolean forApi;

    Passages(Locale locale, boolean forApi) {
        this.locale = locale;
        this.forApi = forApi;
    }

    List<Passage> of(Message message) {
        add(message);
        return passages;
    }

    private void add(Object value) {
        if (!(value instanceof Message message)) {
            passages.add(new Passage(Passage.Kind.TEXT, value.toString()));
            return;
        }
        MessageCode code = MessageCodes.ALL.get(message.code());
        List<Object> arguments = message.arguments();
        if (code == null) {
            add(message.code() + " " + arguments);
        } else if (code instanceof CommonText common && !arguments.isEmpty()) {
            addCommon(common, arguments);
        } else {
            fill(code.wording(), arguments);
        }
    }

    private void addCommon(CommonText code, List<Object> arguments) {
        Object first = arguments.getFirst();
        switch (code) {
            case ENGLISH -> passages.add(new Passage(Passage.Kind.ENGLISH, first.toString()));
            case TIME -> passages.add(new Passage(Passage.Kind.TIME, first.toString()));
            case DURATION -> add(TimeText.of(Duration.parse(first.toString()), locale));
            case NUMBER -> {
                NumberFormat format = NumberFormat.getInstance(locale);
                format.setMaximumFractionDigits(DECIMALS_MAX);
                add(format.format(new BigDecimal(first.toString())));
            }
            case BILINGUAL -> add(!forApi && TimeText.isGerman(locale) ? arguments.getLast() : first);
            case JOINED -> {
                for (int i = 1; i < arguments.size(); i++) {
                    if (i > 1) {
                        add(first);
                    }
                    add(arguments.get(i));
                }
            }
            default -> fill(code.wording(), arguments);
        }
    }

    private void fill(Wording wording, List<Object> arguments) {
        String template = forApi ? wording.api() : TimeText.isGerman(locale) ? wording.german() : wording.english();
        int end = 0;
        for (int start = template.indexOf('{'); start >= 0; start = template.indexOf('{', end)) {
            add(template.substring(end, start));
            end = template.indexOf('}', start) + 1;
            String[] placeholder = template.substring(start + 1, end - 1).split("\\|", -1);
            int index = Integer.parseInt(placeholder[0]);
            Object argument = index < arguments.size() ? arguments.get(index) : "?";
            add(
                    placeholder.length == 1
                            ? argument
                            : placeholder[argument.toString().equals("1") ? 1 : 2]);
        }
        add(template.substring(end));
    }
}
