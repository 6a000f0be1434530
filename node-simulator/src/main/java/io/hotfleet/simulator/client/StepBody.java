package io.hotfleet.simulator.client;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.hotfleet.rest.Times;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.ext.MessageBodyReader;
import jakarta.ws.rs.ext.MessageBodyWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// Steps as JSON, field by field: hundreds of thousands of reports pass through here, so nothing is bound by
/// reflection.
public final class StepBody implements MessageBodyWriter<Step>, MessageBodyReader<Step.Answer> {
    private static final JsonFactory JSON = new JsonFactory();

    @Override
    public boolean isWriteable(Class<?> type, Type generic, Annotation[] annotations, MediaType media) {
        return type == Step.class;
    }

    @Override
    public boolean isReadable(Class<?> type, Type generic, Annotation[] annotations, MediaType media) {
        return type == Step.Answer.class;
    }

    @Override
    public void writeTo(
            Step step,
            Class<?> type,
            Type generic,
            Annotation[] annotations,
            MediaType media,
            MultivaluedMap<String, Object> headers,
            OutputStream body)
            throws IOException {
        try (JsonGenerator out = JSON.createGenerator(body)) {
            out.writeStartObject();
            out.writeStringField("until", instant(step.untilMinute()));
            out.writeNumberField("after", step.after());
            out.writeArrayFieldStart("reports");
            for (NodeReport report : step.reports()) {
                write(report, out);
            }
            out.writeEndArray();
            out.writeEndObject();
        }
    }

    private static void write(NodeReport report, JsonGenerator out) throws IOException {
        out.writeStartObject();
        out.writeStringField("machine", report.machine());
        out.writeNumberField("seq", report.seq());
        out.writeStringField("at", instant(report.atMinute()));
        if (report.command() == 0) {
            out.writeNullField("command");
        } else {
            out.writeNumberField("command", report.command());
        }
        out.writeStringField("kb", report.kb());
        out.writeStringField("outcome", report.outcome().name());
        if (report.state() != null) {
            out.writeStringField("state", report.state());
        }
        out.writeNumberField("drainSeconds", report.drainSeconds());
        out.writeNumberField("installSeconds", report.installSeconds());
        out.writeNumberField("downSeconds", report.downSeconds());
        out.writeStringField("vbs", report.vbs());
        out.writeNumberField("hooks", report.hooks());
        out.writeNumberField("patchKiB", report.patchKiB());
        out.writeNumberField("retainedKiB", report.retainedKiB());
        out.writeEndObject();
    }

    @Override
    public Step.Answer readFrom(
            Class<Step.Answer> type,
            Type generic,
            Annotation[] annotations,
            MediaType media,
            MultivaluedMap<String, String> headers,
            InputStream body)
            throws IOException {
        try (JsonParser in = JSON.createParser(body)) {
            in.nextToken();
            List<Command> commands = List.of();
            long cursor = 0;
            boolean more = false;
            long nextBarrier = -1;
            while (in.nextToken() == JsonToken.FIELD_NAME) {
                String field = in.currentName();
                in.nextToken();
                switch (field) {
                    case "commands" -> commands = readCommands(in);
                    case "cursor" -> cursor = in.getLongValue();
                    case "more" -> more = in.getBooleanValue();
                    case "nextBarrier" -> nextBarrier = minute(in);
                    default -> in.skipChildren();
                }
            }
            return new Step.Answer(commands, cursor, more, nextBarrier);
        }
    }

    private static List<Command> readCommands(JsonParser in) throws IOException {
        List<Command> commands = new ArrayList<>();
        while (in.nextToken() == JsonToken.START_OBJECT) {
            commands.add(readCommand(in));
        }
        return commands;
    }

    private static Command readCommand(JsonParser in) throws IOException {
        long id = 0;
        String machine = null;
        long at = -1;
        Command.Action action = null;
        String kb = null;
        boolean hotpatch = false;
        String digest = null;
        boolean restart = false;
        int drainRoles = 0;
        while (in.nextToken() == JsonToken.FIELD_NAME) {
            String field = in.currentName();
            in.nextToken();
            switch (field) {
                case "id" -> id = in.getLongValue();
                case "machine" -> machine = in.getText();
                case "at" -> at = minute(in);
                case "action" -> action = Command.Action.valueOf(in.getText());
                case "kb" -> kb = in.getValueAsString();
                case "package" -> hotpatch = "HOTPATCH".equals(in.getValueAsString());
                case "packageDigest" -> digest = in.getValueAsString();
                case "restart" -> restart = in.getBooleanValue();
                case "drainRoles" -> drainRoles = in.getIntValue();
                default -> in.skipChildren();
            }
        }
        return new Command(id, machine, at, action, kb, hotpatch, digest, restart, drainRoles);
    }

    private static String instant(long minute) {
        return Instant.ofEpochSecond(minute * 60).toString();
    }

    private static long minute(JsonParser in) throws IOException {
        return in.currentToken() == JsonToken.VALUE_NULL
                ? -1
                : Times.parse(in.getText()).getEpochSecond() / 60;
    }
}
