"""Lets MkDocs build the manual from Markdown that is written for GitHub.

The navigation comes from the list in docs/README.md. Files outside docs/ that the manual links to become pages below
source/, except for source code, whose path is shown instead. The console follows the same rules.
"""

import posixpath
import re
from pathlib import Path

from mkdocs.structure.files import File, InclusionLevel

ROOT = Path(__file__).resolve().parents[2]
FENCED = re.compile(r"(?ms)(^ *```.*?^ *```$)")
LINK = re.compile(r"\[([^\[\]]*)]\(([^):#\s]+)(#[^)\s]*)?\)")
ENTRY = re.compile(r"(?m)^## (.+)$|^- \[(.+?)]\((.+?)\)")
ITEM = re.compile(r"(-|\d+\.) ")


def checkout_path(page):
    return page.removeprefix("source/") if page.startswith("source/") else "docs/" + page


def site_path(path):
    return path.removeprefix("docs/") if path.startswith("docs/") else "source/" + path.removesuffix(".md") + ".md"


def resolve(path, link):
    return posixpath.normpath(posixpath.join(posixpath.dirname(path), link))


def on_config(config):
    config.nav = [{"Overview": "README.md"}]
    for part, title, link in ENTRY.findall((ROOT / "docs/README.md").read_text("utf-8")):
        if part:
            pages = []
            config.nav.append({part: pages})
        else:
            pages.append({title: site_path(resolve("docs/README.md", link))})


def on_files(files, config):
    linked = {
        resolve("docs/" + page.src_uri, link)
        for page in files.documentation_pages()
        for _, link, _ in LINK.findall(FENCED.sub("", page.content_string))
    }
    listed = str(config.nav)
    for path in sorted(linked):
        if not path.startswith("docs/") and "/src/" not in path and (ROOT / path).is_file():
            text = (ROOT / path).read_text("utf-8")
            content = text if path.endswith(".md") else f"# {path}\n\n```\n{text.rstrip()}\n```\n"
            level = InclusionLevel.INCLUDED if site_path(path) in listed else InclusionLevel.NOT_IN_NAV
            files.append(File.generated(config, site_path(path), content=content, inclusion=level))


def on_page_markdown(markdown, page, files, **_):
    here = page.file.src_uri

    def relink(match):
        path = resolve(checkout_path(here), match[2])
        if not (ROOT / path).exists():
            return match[0]  # MkDocs reports it
        if site_path(path) not in files.src_uris:
            return f"{match[1]} (`{path}`)"
        return f"[{match[1]}]({posixpath.relpath(site_path(path), posixpath.dirname(here))}{match[3] or ''})"

    parts = FENCED.split(markdown)
    return "".join(fence(part) if i % 2 else prose(LINK.sub(relink, part)) for i, part in enumerate(parts))


def fence(block):
    """Python-Markdown keeps a code block in a list item only if it is indented by four spaces and set apart."""
    indent = len(block) - len(block.lstrip(" "))
    return "\n" + re.sub(r"(?m)^", " " * (-indent % 4), block) + "\n"


def prose(text):
    """It also wants four spaces for an item's other lines and a blank line before a list, and shows `\\|` in code."""
    lines = []
    in_item = False
    for line in text.split("\n"):
        if line.startswith("|"):
            line = re.sub(r"`[^`]*`", lambda code: code[0].replace("\\|", "|"), line)
        line = re.sub(r"^ {2,3}(?=\S)", "    ", line)
        if ITEM.match(line) and not in_item:
            lines.append("")
        in_item = bool(ITEM.match(line)) or (in_item and bool(line))
        lines.append(line)
    return "\n".join(lines)


def on_post_build(config):
    """A page that is opened from a folder may load scripts, but not JSON."""
    index = Path(config.site_dir, "search/search_index.json")
    index.with_suffix(".js").write_text(f"const searchIndex = {index.read_text('utf-8')};\n", "utf-8")
    index.unlink()
