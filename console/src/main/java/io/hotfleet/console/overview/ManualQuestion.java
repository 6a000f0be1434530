package io.hotfleet.console.overview;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.BoostQuery;
import org.apache.lucene.search.CombinedFieldQuery;
import org.apache.lucene.search.DisjunctionMaxQuery;
import org.apache.lucene.search.PhraseQuery;
import org.apache.lucene.search.Query;
import org.jspecify.annotations.NullMarked;

/// What somebody has typed into the manual's search. No word is required, and each one that occurs raises the score.
@NullMarked
final class ManualQuestion {
    static final String PAGE = "page";
    static final String HEADING = "heading";
    static final String TEXT = "text";

    private static final int WORDS_MAX = 20;
    private static final float HEADING_WEIGHT = 6;
    private static final float PAGE_WEIGHT = 3;
    private static final float SECOND_TERM_WEIGHT = 0.2f;
    private static final float PHRASE_WEIGHT = 0.3f;

    /// They make a sentence a question. The manual seldom has them, so they would otherwise count the most.
    private static final String QUESTION_WORDS = """
            a about am an and any are at be both by can could did do does for from get happens have how i if in is it
            its me my of on or our should so some something that the their there this to use was we what when where
            which who will with would you your""";

    /// The manual's terms for the words that administrators know from other tools.
    private static final Map<String, String> TERMS = Map.ofEntries(
            Map.entry("back up", "backup"),
            Map.entry("blackout", "freeze"),
            Map.entry("computer", "machine"),
            Map.entry("cost", "price"),
            Map.entry("dc", "controller"),
            Map.entry("decommission", "retire"),
            Map.entry("email", "mail"),
            Map.entry("excel", "spreadsheet"),
            Map.entry("log in", "sign"),
            Map.entry("login", "sign"),
            Map.entry("notification", "message"),
            Map.entry("patch", "update"),
            Map.entry("reboot", "restart"),
            Map.entry("roll back", "undo"),
            Map.entry("rollback", "undo"),
            Map.entry("sccm", "Configuration Manager"),
            Map.entry("server", "machine"),
            Map.entry("ssl", "tls"),
            Map.entry("uninstall", "undo"),
            Map.entry("vm", "guest"));

    private final List<String> typed;
    /// For each word that counts, its stem and those of the manual's terms for it.
    private final List<Set<String>> meanings = new ArrayList<>();

    ManualQuestion(String text, ManualAnalyzer analyzer) {
        typed = analyzer.stems(text).stream().limit(WORDS_MAX).toList();
        Set<String> ignored = Set.copyOf(analyzer.stems(QUESTION_WORDS));
        Set<String> counting = new LinkedHashSet<>(typed);
        if (!ignored.containsAll(counting)) {
            counting.removeAll(ignored);
        }
        for (String stem : counting) {
            Set<String> meaning = new HashSet<>(Set.of(stem));
            TERMS.forEach((known, term) -> {
                List<String> words = analyzer.stems(known);
                if (words.getFirst().equals(stem) && typed.containsAll(words)) {
                    meaning.addAll(analyzer.stems(term));
                }
            });
            meanings.add(meaning);
        }
    }

    /// Those that count.
    Set<String> stems() {
        return meanings.stream().flatMap(Set::stream).collect(Collectors.toSet());
    }

    Query query() {
        BooleanQuery.Builder query = new BooleanQuery.Builder();
        for (Set<String> meaning : meanings) {
            query.add(
                    new DisjunctionMaxQuery(
                            meaning.stream().map(ManualQuestion::anywhere).toList(), SECOND_TERM_WEIGHT),
                    Occur.SHOULD);
        }
        Set<String> stems = stems();
        for (int i = 1; i < typed.size(); i++) {
            String first = typed.get(i - 1);
            String second = typed.get(i);
            if (stems.contains(first) && stems.contains(second)) {
                query.add(new BoostQuery(new PhraseQuery(TEXT, first, second), PHRASE_WEIGHT), Occur.SHOULD);
            }
        }
        return query.build();
    }

    private static Query anywhere(String stem) {
        return new CombinedFieldQuery.Builder(stem)
                .addField(TEXT)
                .addField(HEADING, HEADING_WEIGHT)
                .addField(PAGE, PAGE_WEIGHT)
                .build();
    }
}
