package io.hotfleet.console.overview;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.quarkus.runtime.annotations.RegisterResources;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.StringField;
import org.apache.lucene.document.TextField;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.NoMergePolicy;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.BoostQuery;
import org.apache.lucene.search.ConstantScoreQuery;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.ScoreDoc;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.search.similarities.BM25Similarity;
import org.apache.lucene.store.ByteBuffersDirectory;
import org.apache.lucene.store.Directory;
import org.jspecify.annotations.NullMarked;

/// Finds the sections of the manual that answer a [ManualQuestion] best. The manual is indexed at the first search.
///
/// Tasks and concepts go before the reference. The changelog is left out, because it describes earlier releases.
@NullMarked
@ApplicationScoped
@RegisterResources(globs = "META-INF/services/org.apache.lucene.codecs.*")
@RegisterForReflection(
        classNames = {
            "org.apache.lucene.analysis.tokenattributes.KeywordAttributeImpl",
            "org.apache.lucene.analysis.tokenattributes.PackedTokenAttributeImpl",
            "org.apache.lucene.codecs.lucene103.Lucene103Codec",
            "org.apache.lucene.codecs.lucene103.Lucene103PostingsFormat"
        })
class ManualSearch {
    static final int MAX_HITS = 30;

    /// The titles of the parts whose pages are neither tasks nor concepts.
    private static final Set<String> PARTS_TO_LOOK_UP = Set.of("Reference", "Develop");

    private static final String KIND = "kind";
    private static final String TASK = "task";
    private static final float TASK_BONUS = 1;

    /// A long section of the manual is as good an answer as a short one, so length counts less than by default.
    private static final float LENGTH_WEIGHT = 0.5f;

    private static final float REPETITION_WEIGHT = 1.5f;

    private static final String CHANGELOG = "source/CHANGELOG.md";
    private static final int EXCERPT_BEFORE = 80;
    private static final int EXCERPT_LENGTH = 240;

    record Hit(String address, String title, String excerpt) {}

    /// @param total the number of matching sections, of which at most [#MAX_HITS] are listed
    record Result(List<Hit> hits, int total) {}

    private record Entry(ManualPart.Entry page, ManualPage.Section section, boolean isTask) {}

    private final ManualAnalyzer analyzer = new ManualAnalyzer();

    /// In the order of the index's document numbers.
    private final List<Entry> entries =
            ManualPart.all().stream().flatMap(ManualSearch::sectionsOf).toList();

    private final IndexSearcher index = index(entries, analyzer);

    Result find(String text) {
        ManualQuestion question = new ManualQuestion(text, analyzer);
        Query isTask = new ConstantScoreQuery(new TermQuery(new Term(KIND, TASK)));
        Query query = new BooleanQuery.Builder()
                .add(question.query(), Occur.MUST)
                .add(new BoostQuery(isTask, TASK_BONUS), Occur.SHOULD)
                .build();
        try {
            ScoreDoc[] best = index.search(query, MAX_HITS).scoreDocs;
            return new Result(
                    Stream.of(best)
                            .map(found -> hit(entries.get(found.doc), question.stems()))
                            .toList(),
                    index.count(query));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Stream<Entry> sectionsOf(ManualPart part) {
        boolean isTask = !PARTS_TO_LOOK_UP.contains(part.title());
        return part.entries().stream()
                .filter(page -> !page.file().equals(CHANGELOG))
                .flatMap(page -> ManualPage.sections(
                                ManualFiles.markdown(page.file()).orElseThrow())
                        .stream()
                        .map(section -> new Entry(page, section, isTask)));
    }

    /// Without merges, the documents keep their order.
    private static IndexSearcher index(List<Entry> entries, ManualAnalyzer analyzer) {
        Directory memory = new ByteBuffersDirectory();
        try (IndexWriter writer =
                new IndexWriter(memory, new IndexWriterConfig(analyzer).setMergePolicy(NoMergePolicy.INSTANCE))) {
            for (Entry entry : entries) {
                writer.addDocument(List.of(
                        new StringField(KIND, entry.isTask() ? TASK : "", Field.Store.NO),
                        new TextField(ManualQuestion.PAGE, entry.page().title(), Field.Store.NO),
                        new TextField(ManualQuestion.HEADING, entry.section().heading(), Field.Store.NO),
                        new TextField(ManualQuestion.TEXT, entry.section().text(), Field.Store.NO)));
            }
            writer.commit();
            IndexSearcher searcher = new IndexSearcher(DirectoryReader.open(memory));
            searcher.setSimilarity(new BM25Similarity(REPETITION_WEIGHT, LENGTH_WEIGHT));
            return searcher;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Hit hit(Entry entry, Set<String> stems) {
        ManualPage.Section section = entry.section();
        String page = entry.page().title();
        return new Hit(
                ManualPage.ROOT + "/" + entry.page().file() + "#" + section.anchor(),
                section.level() == 1 ? page : page + " › " + section.heading(),
                excerpt(section.text(), stems));
    }

    /// Whole words around the first match, or the beginning if only the title matches.
    private String excerpt(String text, Set<String> stems) {
        int match = analyzer.words(text).stream()
                .filter(word -> stems.contains(word.stem()))
                .mapToInt(ManualAnalyzer.Word::offset)
                .findFirst()
                .orElse(0);
        int start = text.lastIndexOf(' ', match - EXCERPT_BEFORE) + 1;
        int end = text.indexOf(' ', start + EXCERPT_LENGTH);
        return (start > 0 ? "… " : "") + (end < 0 ? text.substring(start) : text.substring(start, end) + " …");
    }
}
