//! Joins the page's JavaScript modules into scripts, each of which a browser fetches with one request.
//!
//! Each module becomes a function, in the order in which a browser would run them. Its imports become constants. That keeps the meaning as
//! long as no export is reassigned and no imports form a cycle, so both are errors. The code is not parsed: imports and exports must begin
//! a line, and have one of the [`FORMS`].
//!
//! Blocks would do, but for a stack trace V8 parses the running functions again. For the script as a whole, that doubles the time of its start.

use std::collections::BTreeMap;

const FORMS: &str = "only these forms are supported, at the start of a line: `import { a, b } from './file.js';`, \
                     `import a from './file.js';`, `export const|class|function|async function NAME` and `export default {`";

const PREAMBLE: &str =
    "'use strict';\nconst $modules = [];\nconst $run = () => $modules.splice(0).forEach((run) => run());\n";

/// Returns a classic script for each entry, with all that it imports and no earlier script has. They must run in this order. The function
/// `$run` runs the modules that have arrived. `read` returns the source at a path.
pub(crate) fn bundle<'a, const N: usize>(
    entries: [&str; N],
    read: &dyn Fn(&str) -> Option<&'a str>,
) -> Result<[String; N], String> {
    let mut bundle =
        Bundle { read, modules: BTreeMap::new(), importers: Vec::new(), script: PREAMBLE.to_owned() };
    let mut scripts = [const { String::new() }; N];
    for (entry, script) in entries.into_iter().zip(&mut scripts) {
        bundle.add(entry)?;
        *script = std::mem::replace(&mut bundle.script, "'use strict';\n".to_owned());
    }
    Ok(scripts)
}

struct Bundle<'a, 'r> {
    read: &'r dyn Fn(&str) -> Option<&'a str>,
    /// The modules in the script, by path.
    modules: BTreeMap<String, Module<'a>>,
    /// The modules that wait for their imports.
    importers: Vec<String>,
    script: String,
}

struct Module<'a> {
    /// The variable that holds the exports.
    variable: String,
    exports: Vec<&'a str>,
}

/// The name of a module's default export.
const DEFAULT: &str = "$default";

impl<'a> Bundle<'a, '_> {
    fn add(&mut self, path: &str) -> Result<&Module<'a>, String> {
        if self.modules.contains_key(path) {
            return Ok(&self.modules[path]);
        }
        if self.importers.iter().any(|importer| importer == path) {
            return Err(format!("importing {path} forms a cycle; move what is shared to another module"));
        }
        let source = (self.read)(path).ok_or_else(|| format!("{path} does not exist"))?;
        self.importers.push(path.to_owned());
        let (mut imports, mut body, mut exports) = (String::new(), String::new(), Vec::new());
        for (line, number) in source.lines().zip(1..) {
            let locate = |error: &str| format!("{path}:{number}: {error}");
            if let Some(import) = line.strip_prefix("import ") {
                imports += &self.import(path, import).map_err(|error| locate(&error))?;
                continue;
            }
            let code = if let Some(rest) = line.strip_prefix("export default {") {
                exports.push(DEFAULT);
                &format!("const {DEFAULT} = {{{rest}")
            } else if let Some(declaration) = line.strip_prefix("export ") {
                exports.push(declared_name(declaration).ok_or_else(|| locate(FORMS))?);
                declaration
            } else {
                line
            };
            if has_module_syntax(code) {
                return Err(locate(FORMS));
            }
            body.extend([code, "\n"]);
        }
        self.importers.pop();
        let (variable, names) = (format!("$module{}", self.modules.len()), exports.join(", "));
        // Browsers compile a function in parentheses while the script is still arriving.
        let function = format!("(function () {{\n{imports}{body}{variable} = {{ {names} }};\n}})");
        self.script += &format!("// {path}\nlet {variable};\n$modules.push({function});\n");
        Ok(self.modules.entry(path.to_owned()).or_insert(Module { variable, exports }))
    }

    /// Adds the imported module, and returns the line that replaces the import.
    fn import(&mut self, importer: &str, import: &str) -> Result<String, String> {
        let (binding, address) =
            import.strip_suffix("';").and_then(|it| it.split_once(" from '")).ok_or(FORMS)?;
        let (names, pattern) = match binding.strip_prefix('{').and_then(|it| it.strip_suffix('}')) {
            Some(list) => (list.split(',').map(str::trim).collect(), binding.to_owned()),
            None if is_name(binding) => (vec![DEFAULT], format!("{{ {DEFAULT}: {binding} }}")),
            None => return Err(FORMS.into()),
        };
        if !names.iter().copied().all(is_name) {
            return Err(FORMS.into());
        }
        let path = resolve(importer, address).ok_or(FORMS)?;
        let Module { variable, exports } = self.add(&path)?;
        match names.iter().find(|name| !exports.contains(name)) {
            Some(name) => Err(format!("{path} has no line that exports `{name}`")),
            None => Ok(format!("const {pattern} = {variable};\n")),
        }
    }
}

fn is_name_character(character: char) -> bool {
    character.is_alphanumeric() || matches!(character, '_' | '$')
}

fn is_name(text: &str) -> bool {
    !text.is_empty() && text.chars().all(is_name_character)
}

fn declared_name(declaration: &str) -> Option<&str> {
    let keywords = ["const ", "class ", "function ", "async function "];
    let rest = keywords.into_iter().find_map(|keyword| declaration.strip_prefix(keyword))?;
    rest.split(|character| !is_name_character(character)).next().filter(|name| is_name(name))
}

/// Whether a line seems to import or export. Both words also occur in comments, in texts and as keys.
fn has_module_syntax(line: &str) -> bool {
    line.match_indices("import").chain(line.match_indices("export")).any(|(at, word)| {
        let (before, after) = (&line[..at], &line[at + word.len()..]);
        if before.ends_with(|it| it == '.' || is_name_character(it)) || after.starts_with(is_name_character) {
            return false;
        }
        let (before, after) = (before.trim(), after.trim_start());
        let is_comment = before.starts_with("//")
            || (before.starts_with('*') && !before.contains("*/"))
            || before.rfind("/**") > before.rfind("*/");
        let begins_statement = before.is_empty() || before.ends_with([';', '}']) || before.ends_with("*/");
        let is_expression = word == "import" && (after.starts_with('(') || after.starts_with(".meta"));
        !is_comment && (is_expression || (begins_statement && !after.starts_with(':')))
    })
}

/// The path that a relative address leads to, unless it leaves the page's folder.
fn resolve(importer: &str, address: &str) -> Option<String> {
    let mut path: Vec<_> = importer.split('/').collect();
    path.pop();
    for part in address.split('/') {
        match part {
            "." => {}
            ".." => path.truncate(path.len().checked_sub(1)?),
            name => path.push(name),
        }
    }
    (address.starts_with("./") || address.starts_with("../")).then(|| path.join("/"))
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn join(app: &str) -> Result<String, String> {
        bundle(["app.js"], &|path| match path {
            "app.js" => Some(app),
            "a.js" => Some("export const a = 1, hidden = 2;"),
            "in/b.js" => Some("import { a } from '../a.js';\nexport default { a };"),
            "loop.js" => Some("import { x } from './app.js';"),
            _ => None,
        })
        .map(|[script]| script)
    }

    #[test]
    fn a_later_script_uses_the_modules_of_the_first() {
        let [first, later] = bundle(["a.js", "b.js"], &|path| {
            Some(if path == "a.js" { "export const a = 1;" } else { "import { a } from './a.js';" })
        })
        .unwrap();
        assert!(first.contains("const a = 1;") && !first.contains("b.js"));
        assert!(later.contains("const { a } = $module0;") && !later.contains("const a = 1;"));
    }

    #[test]
    fn each_module_runs_once_in_its_own_scope_after_its_imports() {
        let script = join("import b from './in/b.js';\nuse(a, b);\nimport { a } from './a.js';").unwrap();
        assert_eq!(
            script.replace(PREAMBLE, "").replace('\n', " "),
            "// a.js let $module0; $modules.push((function () { const a = 1, hidden = 2; $module0 = { a }; })); \
             // in/b.js let $module1; $modules.push((function () { \
             const { a } = $module0; const $default = { a }; $module1 = { $default }; })); \
             // app.js let $module2; $modules.push((function () { \
             const { $default: b } = $module1; const { a } = $module0; use(a, b); $module2 = {  }; })); "
        );
    }

    #[test]
    fn other_syntax_is_refused_with_its_place() {
        for line in [
            "import './a.js';",
            "import * as a from './a.js';",
            "import { a as b } from './a.js';",
            "import {",
            "import{a}from'./a.js';",
            "import { a } from 'a.js';",
            "import { a } from '../a.js';",
            "const a = /** @type {any} */ (await import('./a.js'));",
            "export const here = import.meta.url;",
            "export let a = 1;",
            "export const [a, b] = pair;",
            "export { a };",
            "export * from './a.js';",
            "export default function a() {}",
            "  export const a = 1;",
            "/** One. */ export const a = 1;",
            "run(); export const a = 1;",
        ] {
            assert_eq!(join(&format!("\n{line}")), Err(format!("app.js:2: {FORMS}")), "{line}");
        }
    }

    #[test]
    fn what_would_break_in_the_browser_is_refused() {
        for (line, error) in [
            ("import { x } from './loop.js';", "app.js:1: loop.js:1: importing app.js forms a cycle"),
            ("import { x } from './none.js';", "none.js does not exist"),
            ("import { hidden } from './a.js';", "a.js has no line that exports `hidden`"),
            ("import a from './a.js';", "a.js has no line that exports `$default`"),
        ] {
            assert!(join(line).unwrap_err().contains(error), "{line}");
        }
    }

    #[test]
    fn comments_texts_and_keys_stay_as_they_are() {
        let source = "/** @type {import('./a.js').A} */\n/**\n * @param {import('./a.js').A} a\n */\n// import('./a.js')\n\
                      const texts = {\n  export: 'an import failed',\n  important: data.import(),\n};";
        assert!(join(source).unwrap().contains(source));
    }

    proptest! {
        #![proptest_config(papo_fuzz::cases(1000))]

        #[test]
        fn fuzz_no_import_or_export_is_left(
            source in r"(import |export |const |default |\{ a \}| from '|\./a\.js';|\.\./|/\*\*|\*/|[\n {}(;aé]){0,12}",
        ) {
            match join(&source) {
                Ok(script) => prop_assert!(!script.contains("\nimport ") && !script.contains("\nexport ")),
                Err(error) => prop_assert!(error.starts_with("app.js:")),
            }
        }
    }
}
