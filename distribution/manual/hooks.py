"""Makes a site of pages that are written to be read in the repository. See mkdocs.yml."""

import logging
import os
import re
from pathlib import Path

from mkdocs.structure.files import File

HOME = Path(__file__).resolve().parents[2]
DOCS = HOME / "docs"
# Pages of the site whose files are not in docs/.
OUTSIDE = {"index.md": HOME / "README.md", "changelog.md": HOME / "CHANGELOG.md"}
# Code, which stays as it is, or a link to a file.
LINK = re.compile(r"```.*?```|`[^`\n]*`|\[((?:[^\[\]`]|`[^`\n]*`)*)\]\((?![a-z]+:|#)([^)#\s]+)(#[^)\s]*)?\)", re.S)
ITEM = re.compile(r"(?:[-*]|\d+\.) ")
# The script keeps the anchor, which a refresh would drop.
REDIRECT = """<!doctype html><meta charset="utf-8"><title>Moved</title>
<script>location.replace("{0}" + location.hash)</script><a href="{0}">This page has moved.</a>
"""

log = logging.getLogger("mkdocs.hooks")


def on_files(files, config):
    for name, source in OUTSIDE.items():
        files.append(File.generated(config, name, content=source.read_text(encoding="utf-8")))
    files.append(File.generated(config, "manual.css", abs_src_path=str(Path(__file__).with_name("manual.css"))))
    for page in redirects(files, config):
        files.append(page)
    return files


def redirects(files, config):
    """A page for each address that an earlier release had. See moved.txt."""
    pages = []
    for line in Path(__file__).with_name("moved.txt").read_text(encoding="utf-8").splitlines():
        if line.startswith("#"):
            continue
        old, new = (Path(name) for name in line.split())
        if files.get_file_from_path(str(old)) or not files.get_file_from_path(str(new)):
            log.warning("moved.txt leads from %s to %s, but only the second may exist, and it must", old, new)
        goal = os.path.relpath(new.with_suffix(".html"), old.parent)
        pages.append(File.generated(config, str(old.with_suffix(".html")), content=REDIRECT.format(goal)))
    return pages


def on_page_markdown(markdown, page, **_):
    name = page.file.src_uri
    return indent_lists(LINK.sub(lambda link: relink(link, name), markdown))


def relink(link, name):
    """A link to a page leads to its place in the site. One to any other file is checked, and becomes text."""
    text, path, anchor = link.groups("")
    if not path:
        return link[0]
    goal = (OUTSIDE.get(name, DOCS / name).parent / path).resolve()
    goal = next((DOCS / page for page, source in OUTSIDE.items() if source == goal), goal)
    if goal.is_relative_to(DOCS):
        return f"[{text}]({os.path.relpath(goal, (DOCS / name).parent)}{anchor})"
    if not goal.exists():
        log.warning("%s links to %s, which does not exist", name, path)
    place = os.path.relpath(goal, HOME)
    return text if place in text else f"{text} (`{place}`)"


def indent_lists(markdown):
    """Python-Markdown wants four spaces for what is in a list item, and blank lines where CommonMark needs none."""
    lines = []
    columns = []  # where the text of each open item begins
    in_fence = False
    is_tight = False  # whether there was no blank line since the last item began
    for line in markdown.split("\n"):
        text = line.lstrip(" ")
        if not text:
            lines.append("")
            is_tight = False
            continue
        indent = len(line) - len(text)
        while not in_fence and columns and indent < columns[-1]:
            columns.pop()
        item = None if in_fence else ITEM.match(text)
        if item and not is_tight and lines and lines[-1]:
            lines.append("")
        lines.append("    " * len(columns) + line[min(indent, columns[-1]) if columns else 0 :])
        if item:
            columns.append(indent + item.end())
            is_tight = True
        in_fence ^= text.startswith("```")
    return "\n".join(lines)
