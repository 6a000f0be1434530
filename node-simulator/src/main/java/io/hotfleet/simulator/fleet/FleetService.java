package io.hotfleet.simulator.fleet;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.node.view.FleetView;
import io.hotfleet.node.view.FleetView.GroupForm;
import io.hotfleet.postgres.StoredJson;
import io.hotfleet.rehearsal.scenario.ScenarioScript;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.simulator.upload.Uploads;
import io.hotfleet.simulator.vendor.ServedVendorData;
import jakarta.enterprise.context.ApplicationScoped;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Clock;
import java.time.Instant;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Makes, finds and removes live fleets, and moves their clocks.
@ApplicationScoped
public class FleetService {
    /// Definitions kept parsed, by the number of the fleet and the hash of its request.
    private static final int PARSED_MAX = 64;

    private static final ObjectMapper JSON = JsonMapper.builder()
            .addModule(new JavaTimeModule())
            .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
            // earlier versions stored the kind, restart and track of a further release as any text
            .enable(DeserializationFeature.READ_UNKNOWN_ENUM_VALUES_AS_NULL)
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .build();

    private final FleetStore store;
    private final ServedVendorData vendor;
    private final Clock clock;
    private final FleetConfig config;
    private final Map<String, SimulatedFleet> parsed = new LinkedHashMap<>(PARSED_MAX, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, SimulatedFleet> eldest) {
            return size() > PARSED_MAX;
        }
    };

    FleetService(FleetStore store, ServedVendorData vendor, Clock clock, FleetConfig config) {
        this.store = store;
        this.vendor = vendor;
        this.clock = clock;
        this.config = config;
    }

    /// A fleet at the moment of asking.
    public record Present(SimulatedFleet fleet, long nowSeconds) {

        public Instant now() {
            return Instant.ofEpochSecond(nowSeconds);
        }
    }

    /// @return whether the fleet is new
    boolean put(FleetId id, FleetForm told) {
        String hash = hash(told);
        Optional<LiveFleet> before = store.find(id);
        if (before.isPresent()) {
            same(before.get(), told, hash);
            return false;
        }
        Uploads.accepted(told.releases());
        Instant now = clock.instant();
        FleetForm form = FleetDefinition.filled(told, now, this::releases);
        SimulatedFleet fleet = FleetDefinition.fleet(form, 0, id, now, Optional.empty());
        FleetDefinition.checkNames(fleet);
        if (store.insert(fresh(fleet, form, hash), config.fleetsMax())) {
            return true;
        }
        same(
                store.find(id)
                        .orElseThrow(() -> new ProblemException(
                                ProblemType.TOO_MANY_FLEETS,
                                config.fleetsMax()
                                        + " simulated fleets already exist, which is the limit. Delete one first.")),
                told,
                hash);
        return false;
    }

    public Present require(FleetId id) {
        return present(store.find(id)
                .orElseThrow(() ->
                        new ProblemException(ProblemType.FLEET_NOT_FOUND, "There is no simulated fleet '" + id + "'")));
    }

    public boolean isAttached(FleetId id) {
        return store.find(id).filter(stored -> stored.attached).isPresent();
    }

    /// Fleets that live by the wall clock and take commands of patch-service.
    public List<FleetId> connected() {
        return store.connected();
    }

    /// @param only names of those that may be seen, where not all may
    List<FleetView> page(
            Optional<String> after,
            int limit,
            Optional<String> product,
            Optional<String> mode,
            Optional<Set<String>> only) {
        return store.page(after, limit, product, mode, only).stream()
                .map(stored -> form(stored).view(present(stored)))
                .toList();
    }

    FleetView view(FleetId id) {
        require(id);
        LiveFleet stored = store.find(id).orElseThrow();
        return form(stored).view(present(stored));
    }

    void putForward(FleetId id, Instant to) {
        Present present = require(id);
        if (isAttached(id)) {
            throw new ProblemException(
                    ProblemType.CLOCK_LIVE,
                    "The clock of '" + id + "' follows the clock of patch-service and cannot be set");
        }
        switch (present.fleet().clock()) {
            case FleetClock.Live _ ->
                throw new ProblemException(
                        ProblemType.CLOCK_LIVE, "The clock of '" + id + "' follows real time and cannot be set");
            case FleetClock.Manual _ -> store.putForward(id, to.getEpochSecond());
        }
    }

    void delete(FleetId id) {
        store.delete(id);
    }

    static LiveFleet fresh(SimulatedFleet fleet, FleetForm form, String hash) {
        LiveFleet fresh = new LiveFleet();
        fresh.name = fleet.id().value();
        fresh.createdAt = fleet.createdAt();
        fresh.requestHash = hash;
        fresh.definition = StoredJson.write(JSON, form);
        fresh.products = form.nodes().stream()
                .map(GroupForm::product)
                .distinct()
                .sorted()
                .toArray(String[]::new);
        fresh.script =
                fleet.script().map(script -> StoredJson.write(JSON, script)).orElse(null);
        fresh.clock = form.clock().mode();
        fresh.standsAtSeconds = fleet.fromSeconds();
        fresh.patchFleet = form.patchFleet() == null ? null : form.patchFleet().value();
        return fresh;
    }

    Present present(LiveFleet stored) {
        SimulatedFleet fleet = parsed(stored);
        long now = fleet.clock()
                .nowSeconds(fleet.fromSeconds(), fleet.createdAt(), clock.instant(), stored.standsAtSeconds);
        return new Present(fleet, now);
    }

    private SimulatedFleet parsed(LiveFleet stored) {
        synchronized (parsed) {
            return parsed.computeIfAbsent(
                    stored.number + "/" + stored.requestHash,
                    _ -> FleetDefinition.fleet(
                            form(stored),
                            stored.number,
                            new FleetId(stored.name),
                            stored.createdAt,
                            Optional.ofNullable(stored.script).map(json -> read(stored, json, ScenarioScript.class))));
        }
    }

    private void same(LiveFleet stored, FleetForm told, String hash) {
        if (!stored.requestHash.equals(hash)
                && !FleetDefinition.describes(told, form(stored), stored.createdAt, this::releases)) {
            throw new ProblemException(
                    ProblemType.FLEET_DIFFERS,
                    "Simulated fleet '" + stored.name
                            + "' already exists with a different definition. Delete it first, or choose another name.");
        }
    }

    List<Release> releases(String product) {
        return vendor.catalogue().rows().stream()
                .filter(row -> row.product().equals(product))
                .toList();
    }

    static FleetForm form(LiveFleet stored) {
        return read(stored, stored.definition, FleetForm.class);
    }

    private static <T> T read(LiveFleet stored, String json, Class<T> type) {
        try {
            return JSON.readValue(json, type);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("The stored definition of fleet " + stored.number + " cannot be read", e);
        }
    }

    static String hash(FleetForm told) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            return HexFormat.of()
                    .formatHex(digest.digest(StoredJson.write(JSON, told).getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }
}
