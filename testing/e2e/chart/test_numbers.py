"""Whole numbers are accepted where a value is text, from --set and from a values file."""

import json
import tempfile
import unittest
from collections.abc import Iterator
from typing import Any

from chart import BUCKET, CHART, EVERYTHING, KNOWS_KINDS, OIDC, Objects, Refused, container, environment, render

NUMBER = 20261225
SCHEMA = json.loads((CHART / "values.schema.json").read_text())


def texts(schema: dict[str, Any], path: str = "") -> Iterator[str]:
    """The paths, as --set takes them, of all values that the schema declares as text."""
    name = schema.get("$ref", "").removeprefix("#/definitions/")
    if name in ("text", "strings", "names", "env"):
        yield path + {"text": "", "strings": ".x", "names": "[0]", "env": "[0].value"}[name]
    else:
        for key, inner in SCHEMA["definitions"].get(name, schema).get("properties", {}).items():
            yield from texts(inner, f"{path}.{key}" if path else key)


def from_file(text: str) -> Objects:
    with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
        file.write(text)
        file.flush()
        return render(values=file.name)


class Numbers(unittest.TestCase):
    def test_a_tag_keeps_its_digits(self) -> None:
        for objects in (render(f"image.tag={NUMBER}"), from_file(f"image: {{tag: {NUMBER}}}")):
            self.assertEqual({container(pod)["image"] for pod in objects.pods().values()}, {f"papo:{NUMBER}"})

    def test_every_text_takes_a_number_and_renders_it_as_text(self) -> None:
        paths = list(texts(SCHEMA))
        scene = [*EVERYTHING, OIDC, BUCKET, "gateway.host=chat.example", "gateway.tlsSecret=page", "gateway.ingress.enabled=true"]
        scene += [f"{path.removesuffix('value')}name=X" for path in paths if path.endswith("].value")]
        # The archive gets a claim, which excludes a bucket.
        scene.append("archive.bucket=")
        # The sources of a settings file exclude each other.
        sources = (".settings.", ".existingSecret", ".existingConfigMap")
        for source in sources:
            chosen = [path for path in paths if not any(other in path for other in sources if other != source)]
            with self.subTest(source):
                settings = ",".join(f"{path}={NUMBER}" for path in chosen)
                numbers = render(*scene, settings)
                self.assertEqual(numbers, render(*scene, more=[*KNOWS_KINDS, f"--set-string={settings}"]))
                self.assertNotRegex(json.dumps(numbers), rf"(\": |\[|, ){NUMBER}")

    def test_a_values_file_gives_text_too(self) -> None:
        pod = from_file(f"broker: {{podLabels: {{a: {NUMBER}}}, extraArgs: [0], extraEnv: [{{name: A, value: 1}}]}}").pod("broker")
        self.assertEqual(pod["metadata"]["labels"]["a"], str(NUMBER))
        self.assertEqual(container(pod)["args"][-1], "0")
        self.assertEqual(environment(pod)["A"], "1")

    def test_a_number_that_yaml_may_have_changed_is_refused(self) -> None:
        for tag, words in (("1.10", "schema"), ("123456789012345678", "put it in quotes"), ("1234e56", "put it in quotes")):
            with self.subTest(tag), self.assertRaisesRegex(Refused, words):
                from_file(f"image: {{tag: {tag}}}")

    def test_a_word_that_yaml_reads_as_a_boolean_is_refused(self) -> None:
        for value in ("nodeSelector: {chat: yes}", "extraArgs: [no]", "extraEnv: [{name: A, value: off}]"):
            with self.subTest(value), self.assertRaisesRegex(Refused, "boolean"):
                from_file(f"broker: {{{value}}}")


if __name__ == "__main__":
    unittest.main()
