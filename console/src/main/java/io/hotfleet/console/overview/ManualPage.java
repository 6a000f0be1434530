package io.hotfleet.console.overview;

import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TableBlock;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Code;
import org.commonmark.node.Heading;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.AttributeProvider;
import org.commonmark.renderer.html.HtmlRenderer;
import org.commonmark.renderer.text.TextContentRenderer;
import org.jspecify.annotations.NullMarked;

/// Renders one page of the manual, with the anchors that GitHub gives its headings.
@NullMarked
final class ManualPage implements AttributeProvider {
    static final String ROOT = "/help/manual";

    private static final Pattern COMMENT = Pattern.compile("(?m)^<!--.*-->$");

    private final Map<String, Integer> anchors = new HashMap<>();

    private ManualPage() {}

    /// @param file the page's name in [ManualFiles]
    static String html(String file, String markdown) {
        List<Extension> tables = List.of(TablesExtension.create());
        Node document = Parser.builder()
                .extensions(tables)
                .build()
                .parse(COMMENT.matcher(markdown).replaceAll(""));
        document.accept(new AbstractVisitor() {
            @Override
            public void visit(Link link) {
                relink(file, link);
            }
        });
        return HtmlRenderer.builder()
                .extensions(tables)
                .escapeHtml(true)
                .attributeProviderFactory(_ -> new ManualPage())
                .build()
                .render(document);
    }

    /// A link to a file that the console lacks, such as source code, is replaced by its text and the file's path.
    private static void relink(String file, Link link) {
        URI destination = URI.create(link.getDestination());
        if (destination.isAbsolute() || destination.getPath().isEmpty()) {
            return;
        }
        String target = ManualFiles.target(file, destination);
        if (ManualFiles.read(target).isPresent()) {
            String anchor = destination.getFragment();
            link.setDestination(ROOT + "/" + target + (anchor == null ? "" : "#" + anchor));
            return;
        }
        while (link.getFirstChild() != null) {
            link.insertBefore(link.getFirstChild());
        }
        List.of(new Text(" ("), new Code(ManualFiles.checkoutPath(target)), new Text(")"))
                .forEach(link::insertBefore);
        link.unlink();
    }

    @Override
    public void setAttributes(Node node, String tag, Map<String, String> attributes) {
        switch (node) {
            case Heading heading -> attributes.put("id", anchor(heading));
            // A wide table scrolls, which must work with the keyboard too.
            case TableBlock _ -> attributes.put("tabindex", "0");
            default -> {}
        }
    }

    private String anchor(Heading heading) {
        String anchor = TextContentRenderer.builder()
                .build()
                .render(heading)
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N}_ -]", "")
                .replace(' ', '-');
        int earlier = anchors.merge(anchor, 1, Integer::sum) - 1;
        return earlier == 0 ? anchor : anchor + "-" + earlier;
    }
}
