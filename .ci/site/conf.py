"""Sphinx's settings for .ci/docs. The source folder is the repository, so that the pages' relative links work."""

import re
import sys
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "python"))

project = html_title = "actor-nas"
extensions = ["myst_parser", "sphinx.ext.autodoc", "sphinx.ext.napoleon"]
root_doc = "docs/index"
include_patterns = ["README.md", "CHANGELOG.md", "CONTRIBUTING.md", "SECURITY.md", "docs/*.md"]
exclude_patterns = [".git", "target", "*/target", "*/src", "runs"]
myst_heading_anchors = 4
highlight_language = "text"
smartquotes = False  # they turn the two hyphens of an option into a dash

default_role = "literal"
autodoc_default_options = {"members": True, "undoc-members": True}
autodoc_mock_imports = ["torch"]
autodoc_typehints = "description"
autodoc_typehints_description_target = "documented_params"
napoleon_use_ivar = True

html_theme = "furo"
html_static_path = html_css_files = ["wide.css"]
html_extra_path = ["index.html"]
html_copy_source = html_show_copyright = False

REPLACEMENTS = {
    # Pygments has no lexer for HOCON, whose comments and strings look like a shell's.
    "```hocon": "```shell",
    "<!-- the site links the Javadoc here -->": (
        'Its <a href="../javadoc/org/actornas/api/package-summary.html">Javadoc</a> describes each class and method.'
    ),
}


def navigation(index: str) -> str:
    """Turns the links under each heading of the index into a part of the sidebar."""
    trees = ""
    for part in index.split("\n## ")[1:]:
        pages = "\n".join(re.findall(r"\]\(([^)]+)\.md\)", part))
        trees += f"\n```{{toctree}}\n:hidden:\n:caption: {part.splitlines()[0]}\n\n{pages}\n```\n"
    return trees


def adapt(_app: Any, page: str, source: list[str]) -> None:
    """Adds what only the site needs, so that the files stay plain Markdown."""
    for old, new in REPLACEMENTS.items():
        source[0] = source[0].replace(old, new)
    if page == root_doc:
        source[0] += navigation(source[0])


def setup(app: Any) -> None:
    app.connect("source-read", adapt)
