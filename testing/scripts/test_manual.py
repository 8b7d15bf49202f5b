"""Tests that every link into the manual, and within it, leads somewhere."""

import os
import re
import unittest
from collections import Counter
from collections.abc import Iterator
from functools import cache
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
DOCS = ROOT / "docs"

SOURCE_FOLDERS = [".ci", ".github", "crates", "helm", "k8s", "packaging", "scripts", "testing"]
SKIPPED_FOLDERS = {"__pycache__", "node_modules", "releases", "target"}


def prose_of(page: Path) -> str:
    return re.sub(r"^ *(`{3,}).*?^ *\1$", "", page.read_text(encoding="utf-8"), flags=re.M | re.S)


@cache
def anchors_of(page: Path) -> set[str]:
    """The anchors that GitHub gives the headings. A repeated heading gets a number."""
    headings = re.findall(r"^#+ (.+)", prose_of(page), re.M)
    counts = Counter(re.sub(r"[^\w -]", "", heading).lower().replace(" ", "-") for heading in headings)
    return set(counts) | {f"{anchor}-{number}" for anchor, count in counts.items() for number in range(1, count)}


def links_of(page: Path) -> list[str]:
    """The links that stay within the repository."""
    without_code = re.sub(r"(`+).+?\1", "", prose_of(page))
    return re.findall(r"\]\(([^):]+)\)", without_code)


def target_of(link: str, page: Path) -> Path:
    path = link.partition("#")[0]
    return (page.parent / path).resolve() if path else page


def works(link: str, page: Path) -> bool:
    target = target_of(link, page)
    anchor = link.partition("#")[2]
    return target.exists() and (not anchor or anchor in anchors_of(target))


def sources() -> Iterator[Path]:
    yield from (ROOT / "Dockerfile", ROOT / "Makefile", *ROOT.glob("*.toml"), *ROOT.glob("docker-compose*.yml"))
    for top in SOURCE_FOLDERS:
        for folder, subfolders, names in os.walk(ROOT / top):
            subfolders[:] = [name for name in subfolders if name not in SKIPPED_FOLDERS]
            yield from (Path(folder, name) for name in names)


def pages_named_in(source: Path) -> list[str]:
    text = source.read_text(encoding="utf-8", errors="replace")
    return re.findall(r"docs/[\w/.-]+\.(?:md|json)(?:#[\w-]+)?", text)


class Manual(unittest.TestCase):
    maxDiff = None

    def test_links_and_their_anchors_exist(self) -> None:
        pages = [*ROOT.glob("README*.md"), ROOT / "CHANGELOG.md", *DOCS.rglob("*.md")]
        broken = [f"{page.relative_to(ROOT)}: {link}" for page in pages for link in links_of(page) if not works(link, page)]
        self.assertEqual(broken, [])

    def test_the_pages_that_sources_name_exist(self) -> None:
        named = [(source, link) for source in sources() for link in pages_named_in(source)]
        broken = [f"{source.relative_to(ROOT)}: {link}" for source, link in named if not works(link, ROOT / "README.md")]
        self.assertTrue(named)
        self.assertEqual(broken, [])

    def test_the_index_lists_every_page(self) -> None:
        index = DOCS / "README.md"
        listed = {target_of(link, index) for link in links_of(index)}
        pages = {page for page in DOCS.glob("*/**/*.md") if page.parent.name != "runbooks"}
        self.assertEqual(pages - listed, set())


if __name__ == "__main__":
    unittest.main()
