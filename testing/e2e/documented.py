"""Commands as the docs print them, so that a test runs what people type."""

import re
import textwrap
from pathlib import Path

DOCS = Path(__file__).resolve().parents[2] / "docs"


def documented(page, words):
    """The one indented block of a page that has these words."""
    paragraphs = (DOCS / page).read_text().split("\n\n")
    (block,) = [text for text in paragraphs if re.match(" {4}", text) and words in text]
    return textwrap.dedent(block)
