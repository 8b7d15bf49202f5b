"""Counting what holds: one line a check."""

import os
import subprocess
import sys
import time
import traceback

from plain import NoAnswer
from stack import CommandFailed, TooLate
from terminal import NotShown

BREAKS = (CommandFailed, TooLate, NoAnswer, NotShown, AssertionError, KeyError, OSError, ValueError, subprocess.TimeoutExpired)
"""What may end a part of a story before its end."""

SHORT = os.environ.get("E2E_SHORT", "") not in ("", "0")
"""Whether the stories leave out their long parts."""


class Checks:
    """Counts what holds."""

    def __init__(self):
        self.passed = 0
        self.failed = []
        self.began = time.monotonic()

    def that(self, sentence, holds, got=""):
        if holds:
            self.passed += 1
            print(f"ok    {sentence}", flush=True)
        else:
            self.failed.append(f"FAIL  {sentence}: got {' '.join(str(got).split()):.400}")
            print(f"FAIL  {sentence}: got {got!s:.2000}", flush=True)

    def part(self, name, run, *arguments):
        """Runs a part of the story. One that breaks off is a failed check, and the next still runs."""
        print(f"--    {name}", flush=True)
        began = time.monotonic()
        try:
            run(self, *arguments)
        except BREAKS as error:
            traceback.print_exc()
            self.that(f"{name}: runs to its end", False, error)
        print(f"      {time.monotonic() - began:.0f} s", flush=True)

    def exit(self, story):
        """Ends the program. Its last lines name the failed checks again, since logs have pushed them out of sight."""
        minutes, seconds = divmod(round(time.monotonic() - self.began), 60)
        print(f"{story}: {self.passed} passed, {len(self.failed)} failed, in {minutes} min {seconds} s", *self.failed, sep="\n")
        sys.exit(1 if self.failed else 0)
