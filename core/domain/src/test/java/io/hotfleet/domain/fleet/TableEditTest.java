package io.hotfleet.domain.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.eligibility.HotpatchAnswer;
import io.hotfleet.domain.fleet.TableSubject.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TableEditTest {
    private static final TableChoices STORED = new TableChoices(
            List.of("header=3", "name=Server ID", "ring="),
            List.of("auto", "machine=lab-1"),
            List.of("cell=Status: a=b", "product=suggested"),
            List.of("OS: Gold=Windows Server 2019"),
            List.of(),
            new GroupAnswers(List.of("names.web"), List.of("names.file")),
            null);

    @Test
    void storedAnswersAreEdits() {
        assertThat(STORED.edits())
                .containsExactly(
                        new TableEdit.OfHeader(3),
                        new TableEdit.OfColumn("name", "Server ID"),
                        new TableEdit.OfColumn("ring", ""),
                        TableSubject.AUTO.leftOut(),
                        Kind.MACHINE.of("lab-1").leftOut(),
                        Kind.CELL.of("Status: a=b").kept(),
                        TableSubject.SUGGESTED_PRODUCTS.kept(),
                        new TableEdit.OfValue("OS: Gold", "Windows Server 2019"),
                        new TableEdit.OfProposal("names.web", true),
                        new TableEdit.OfProposal("names.file", false));
    }

    @Test
    void editsAreStoredAndSentAsTheyWereRead() {
        assertThat(TableChoices.of(STORED.edits(), List.of())).isEqualTo(STORED);
        assertThat(TableEdit.parse(STORED.edits().stream().map(TableEdit::text).toList()))
                .isEqualTo(STORED.edits());
    }

    @Test
    void bothSpellingsOfLeavingOutACellAreOneEdit() {
        assertThat(TableEdit.parse("value=Status: Baja = leave-out"))
                .isEqualTo(TableEdit.parse("leaveOut=cell=Status: Baja"));
    }

    @Test
    void theAnswersOfOneRequestAreNotStored() {
        List<TableEdit> edits = TableEdit.parse(List.of(TableChoices.OPTIONAL, HotpatchAnswer.YES.choiceFor("web01")));

        assertThat(edits)
                .containsExactly(TableEdit.Scope.OPTIONAL, new TableEdit.OfHotpatching(HotpatchAnswer.YES, "web01"));
        assertThat(TableChoices.of(edits, List.of())).isEqualTo(TableChoices.NONE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "name",
                "header=-1",
                "keep=rack=1",
                "leaveOut=automatic",
                "keep=product=x",
                "value=OS",
                "value=OS=x",
                "acceptGroup=a b"
            })
    void aMalformedTextIsKeptUntilAReadingRefusesIt(String text) {
        assertThat(TableEdit.parse(text).refusal()).isPresent();
        assertThat(TableAnswers.with(List.of(), List.of(text))).containsExactly(text);
    }
}
