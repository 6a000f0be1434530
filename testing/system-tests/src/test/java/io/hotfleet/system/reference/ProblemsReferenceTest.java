package io.hotfleet.system.reference;

import static io.hotfleet.fixtures.ReferencePage.code;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.VariableTree;
import io.hotfleet.fixtures.ReferencePage;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("unit")
class ProblemsReferenceTest {
    private static final String SOURCE = "libs/rest-conventions/src/main/java/io/hotfleet/rest/ProblemType.java";

    @Test
    void pageIsUpToDate() throws IOException {
        JavaSource types = JavaSource.parse(ReferencePage.checkout().resolve(SOURCE));

        ReferencePage.of("docs/problems.md", "ProblemType")
                .add("""
                        # Problem types

                        The services return errors as RFC 9457 problem details (`application/problem+json`). An error has the same type in every service.

                        | Field | Content |
                        |---|---|
                        | `type` | `urn:hotfleet:problem:` followed by a name from the table below, or `about:blank` for any other HTTP error. Programs should test this field. |
                        | `status` | The HTTP status code. |
                        | `title`, `detail` | A summary of the type, and the explanation of this occurrence. Their wording can change between versions. |
                        | `errors` | The invalid values. Each has a `detail`, and either a `pointer` into the body (`/name` for a form field) or the name of a query or path `parameter`. |

                        ## Types
                        """)
                .table(
                        List.of("Type", "Status", "Title", "Cause", "What to do"),
                        types.constants().stream()
                                .map(constant -> row(constant, types.comment(constant)))
                                .toList())
                .requireUpToDate();
    }

    private static List<String> row(VariableTree constant, String comment) {
        String name = constant.getName().toString();
        assertThat(comment).as("the comment of ProblemType.%s", name).matches(".+ Fix: .+");
        String[] causeAndFix = comment.split(" Fix: ", 2);
        List<String> statusAndTitle = ((NewClassTree) constant.getInitializer())
                .getArguments().stream()
                        .map(argument -> ((LiteralTree) argument).getValue().toString())
                        .toList();
        return List.of(
                code(name.toLowerCase(Locale.ROOT).replace('_', '-')),
                statusAndTitle.get(0),
                statusAndTitle.get(1),
                causeAndFix[0],
                causeAndFix[1]);
    }
}
