package io.hotfleet.console.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.apply.TableMapping;
import io.hotfleet.domain.apply.TableMapping.Origin;
import java.util.List;
import org.junit.jupiter.api.Test;

class SetupFormTest {
    private final SetupForm form = new SetupForm();

    @Test
    void aCorrectionReplacesOnlyTheAnswersThatItContradicts() {
        form.kept = List.of("name=Host", "ring=Wave", "header=2", "value=Slot: W1=saturday 22:00-04:00");
        form.answer = List.of("name=Server", "header=3", "value=Slot: W1=leave-out");

        assertThat(form.choices()).containsExactly("ring=Wave", "name=Server", "header=3", "leaveOut=cell=Slot: W1");
    }

    @Test
    void theChoicesOfOneAnswerDoNotReplaceEachOther() {
        form.kept = List.of("ignore=Notes");
        form.answer = List.of("roles=Notes\r\nclusterNotes=Notes");

        assertThat(form.choices()).containsExactly("roles=Notes", "clusterNotes=Notes");
    }

    @Test
    void aValueHasOnlyItsLastMeaning() {
        form.kept = List.of("leaveOut=cell=Slot: W1", "keep=cell=Status: Off", "keep=cell=Status: Warning");
        form.answer = List.of("value=Slot: W1=sunday 01:00-05:00", "value=Status: Off=leave-out");

        assertThat(form.choices())
                .containsExactly(
                        "keep=cell=Status: Warning", "value=Slot: W1=sunday 01:00-05:00", "leaveOut=cell=Status: Off");
    }

    @Test
    void remarksAddToAColumnOfRoles() {
        form.kept = List.of("roles=Notes");
        form.answer = List.of(column("Notes", "roles").choice("clusterNotes"));

        assertThat(form.choices()).containsExactly("roles=Notes", "clusterNotes=Notes");
    }

    @Test
    void anotherMeaningSwitchesOffThatOfTheHeading() {
        form.answer = List.of(column("Cluster", "cluster").choice("pool"));
        assertThat(form.choices()).containsExactly("cluster=", "pool=Cluster");

        form.kept = form.choices();
        form.answer = List.of(column("Cluster", "pool").choice("cluster"));
        assertThat(form.choices()).containsExactly("cluster=Cluster");
    }

    @Test
    void rowsAreEitherKeptOrLeftOut() {
        form.kept = List.of("leaveOut=machine=a", "keep=group=Manual", "leaveOut=machine=b");
        form.keep = List.of("machine=a");
        form.leaveOut = List.of("group=Manual");

        assertThat(form.choices())
                .containsExactlyInAnyOrder("leaveOut=machine=b", "leaveOut=group=Manual", "keep=machine=a");
    }

    private static ColumnView column(String heading, String meaning) {
        var column = new TableMapping.Column(heading, meaning, Origin.KNOWN, List.of(), List.of(), List.of());
        return ColumnView.of("column", 0, column, List.of());
    }
}
