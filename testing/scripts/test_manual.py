"""Tests that every link into the manual, and within it, leads somewhere, and that the READMEs' commands are tested ones."""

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


def commands_of(page: Path) -> list[str]:
    """The lines of the indented blocks, and the commands in the cells of tables."""
    found = re.findall(r"^ {4}(\S.*)|\| `([^`]+)` \|", page.read_text(encoding="utf-8"), re.M)
    return [line or cell for line, cell in found]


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
        beside_code = [source for source in sources() if source.name == "README.md"]
        pages = [*ROOT.glob("*.md"), *DOCS.glob("*.md"), *beside_code, ROOT / "testing/releases/README.md"]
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
        self.assertEqual(set(DOCS.rglob("*.md")) - listed, {index})


class Readme(unittest.TestCase):
    """`crates/papo/tests/local/readme.rs` runs the commands that show the services and algorithms."""

    commands = commands_of(ROOT / "README.md")

    def test_the_portuguese_one_has_the_same_commands(self) -> None:
        self.assertEqual(commands_of(ROOT / "README.pt-BR.md"), self.commands)

    def test_the_makefile_has_its_targets(self) -> None:
        targets = {command.split()[1] for command in self.commands if command.startswith("make ")}
        self.assertIn("run", targets)
        self.assertLessEqual(targets, set(re.findall(r"^([\w-]+):", (ROOT / "Makefile").read_text(), re.M)))

    def test_its_commands_for_containers_are_those_of_the_guides(self) -> None:
        """The stories in `testing/e2e` follow those guides."""
        guides = commands_of(DOCS / "install.md") + commands_of(DOCS / "kubernetes.md")
        containers = {command for command in self.commands if re.match(r"(docker|echo|helm|kind|kubectl) ", command)}
        self.assertGreater(len(containers), 5)
        self.assertEqual(containers - set(guides), set())


if __name__ == "__main__":
    unittest.main()
