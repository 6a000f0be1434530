package io.hotfleet.patch.rollout;

import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.patch.testing.Api;
import io.hotfleet.planner.machine.StepAnswer;
import io.hotfleet.planner.model.StepRoutes;
import io.hotfleet.planner.step.StepItems.Phase;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// The steps of a fleet of patch-service.
record RestStepRoutes(LiveFleetDriver driver) implements StepRoutes {
    @Override
    public List<Item> fetch(String step, int limit) {
        return Api.post(driver.path("/steps/%s/fetch?limit=%d".formatted(step, limit)), "")
                .ok()
                .path("items")
                .valueStream()
                .map(item -> new Item(
                        item.path("id").asText(),
                        item.path("step").asText(),
                        Phase.valueOf(item.path("phase").asText().toUpperCase(Locale.ROOT)),
                        item.path("machine").asText(),
                        item.path("action").asText().equals("remove"),
                        item.at("/before/note").textValue(),
                        item.path("restored").asBoolean()))
                .toList();
    }

    @Override
    public void answer(Item item, StepAnswer.Result result, String note) {
        String path = "/steps/%s/items/%s/%s".formatted(item.step(), item.id(), PolicySetting.word(item.phase()));
        Api.put(driver.path(path), Map.of("result", PolicySetting.word(result), "note", note))
                .ok();
    }

    @Override
    public void skip(String machine, String step, Phase phase) {
        String path = "/machines/%s/steps/%s/skip?phase=%s".formatted(machine, step, PolicySetting.word(phase));
        Api.post(driver.path(path), "").ok();
    }
}
