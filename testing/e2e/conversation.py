"""What the two smoke tests type into the terminal client, which speaks Portuguese."""

PATIENCE_S = 600
"""How long one step may take. It is long enough for a starved machine, and only ends tests that fail."""

BEFORE, AFTER = "tem café?", "ainda tem bolo"
"""The messages that ana posts in #cozinha before and after the coordinator is killed."""


def enter(terminal, line, answer):
    terminal.type(line)
    terminal.expect(answer, PATIENCE_S)


def post(check, terminal, text):
    enter(terminal, text, text)
    terminal.expect("✓", PATIENCE_S)
    check.that(f"the terminal confirms {text!r}", True)


def read_both(check, terminal):
    enter(terminal, "/historico #cozinha", BEFORE)
    terminal.expect(AFTER, PATIENCE_S)
    check.that("the channel's history shows both messages, in order", True)
