package io.hotfleet.patch.planner.store;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.hotfleet.planner.cluster.GroupLog;
import io.hotfleet.planner.cluster.OutageLog;
import io.hotfleet.postgres.StoredJson;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.io.UncheckedIOException;
import org.jspecify.annotations.NullMarked;

/// The columns that hold an [OutageLog] or a [GroupLog] as JSON.
@NullMarked
@RegisterForReflection(
        targets = {OutageLog.class, GroupLog.class},
        registerFullHierarchy = true)
final class OutageColumn {
    private static final JsonMapper JSON = JsonMapper.builder()
            .addModule(new JavaTimeModule())
            .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private OutageColumn() {}

    static String write(Record log) {
        return StoredJson.write(JSON, log);
    }

    static <T extends Record> T read(String stored, Class<T> type) {
        try {
            return JSON.readValue(stored, type);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException("Stored outages cannot be read", e);
        }
    }
}
