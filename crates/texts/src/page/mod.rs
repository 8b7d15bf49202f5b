//! Compiles the page's texts to JavaScript, so that a browser parses no Fluent.
//!
//! The English catalogue gives the texts their shape. Hyphens divide an id into a path, so the page finds `login-name` at `t.login.name`.
//!
//! | in English | on the page |
//! |---|---|
//! | a text without variables | a string |
//! | a text with one variable | a function of that variable |
//! | a text whose comment ends in a line such as `($from, $user)` | a function of these arguments |
//! | the same with `({ $from, $user })` | a function of one object with these keys |
//! | attributes without a text | an array of strings, in this order |

mod expression;
mod shape;

use std::collections::HashMap;

use fluent_syntax::ast::{Message, Pattern};

use self::expression::Compiler;
pub use self::shape::variables;
use self::shape::{Group, Node, Parameters};
use crate::{Catalogue, ENGLISH};

/// The id of a language's own name.
const NAME: &str = "language-name";

/// The page's texts in all languages.
#[derive(Debug)]
pub struct PageTexts<'a> {
    catalogues: &'a [Catalogue],
    english: &'a Catalogue,
    root: Group<'a>,
}

impl<'a> PageTexts<'a> {
    /// Takes the shape from the English catalogue.
    ///
    /// # Errors
    /// Names the text that fits no shape.
    pub fn new(catalogues: &'a [Catalogue]) -> Result<Self, String> {
        let english = catalogues.iter().find(|it| it.tag == ENGLISH).ok_or("en.ftl does not exist")?;
        let root = shape::of(&english.for_page).map_err(|error| format!("en.ftl: {error}"))?;
        Ok(Self { catalogues, english, root })
    }

    /// A classic script that sets `papoTexts`, as `page/logic/texts.js` of the web app describes it.
    ///
    /// # Errors
    /// Names the text that cannot be compiled.
    pub fn script(&self, catalogue: &'a Catalogue) -> Result<String, String> {
        let texts = Texts { own: by_id(catalogue), english: by_id(self.english) };
        let body = texts.group(&self.root).map_err(|error| format!("{}.ftl: {error}", catalogue.tag))?;
        let languages = self.catalogues.iter().map(|it| Ok(format!("[{:?},{}]", it.tag, name_of(it)?)));
        let languages = languages.collect::<Result<Vec<_>, String>>()?.join(",");
        Ok(format!(
            "globalThis.papoTexts={{language:{:?},languages:[{languages}],build:(own,english)=>({body})}};\n",
            catalogue.tag
        ))
    }

    /// The global type `CompiledTexts`, for the page's type checker.
    pub fn declarations(&self) -> String {
        format!("type CompiledTexts = {};\n", declare(&self.root))
    }
}

fn by_id(catalogue: &Catalogue) -> HashMap<&str, &Message<String>> {
    catalogue.for_page.iter().map(|message| (message.id.name.as_str(), message)).collect()
}

/// An expression for the name. No English name stands in for it, since the reader could not tell the two apart.
fn name_of(catalogue: &Catalogue) -> Result<String, String> {
    let texts = Texts { own: by_id(catalogue), english: HashMap::new() };
    Compiler::new(&texts, &[]).text(NAME, None).map_err(|error| format!("{}.ftl: {error}", catalogue.tag))
}

/// The texts of one language, and those that fill its gaps.
struct Texts<'a> {
    own: HashMap<&'a str, &'a Message<String>>,
    english: HashMap<&'a str, &'a Message<String>>,
}

impl<'a> Texts<'a> {
    /// A text, and the script's name for the formats of the language that it is in.
    fn find(&self, id: &str, attribute: Option<&str>) -> Option<(&'a Pattern<String>, &'static str)> {
        [(&self.own, "own"), (&self.english, "english")].into_iter().find_map(|(messages, formats)| {
            let message = messages.get(id)?;
            let pattern = match attribute {
                Some(name) => &message.attributes.iter().find(|it| it.id.name == name)?.value,
                None => message.value.as_ref()?,
            };
            Some((pattern, formats))
        })
    }

    fn group(&self, group: &Group<'_>) -> Result<String, String> {
        let entries = group.iter().map(|(key, node)| Ok(format!("{key}:{}", self.node(node)?)));
        Ok(format!("{{{}}}", entries.collect::<Result<Vec<_>, String>>()?.join(",\n")))
    }

    fn node(&self, node: &Node<'_>) -> Result<String, String> {
        match node {
            Node::Group(group) => self.group(group),
            Node::Text(id) => Compiler::new(self, &[]).text(id, None),
            Node::Array(id, attributes) => {
                let items = attributes.iter().map(|name| Compiler::new(self, &[]).text(id, Some(name)));
                Ok(format!("[{}]", items.collect::<Result<Vec<_>, _>>()?.join(",")))
            }
            Node::Function(id, Parameters { names, are_keys }) => {
                let body = Compiler::new(self, names).text(id, None)?;
                let each =
                    |name: &&str| if *are_keys { format!("{name}:${name}") } else { format!("${name}") };
                let list = names.iter().map(each).collect::<Vec<_>>().join(",");
                Ok(if *are_keys { format!("({{{list}}})=>{body}") } else { format!("({list})=>{body}") })
            }
        }
    }
}

fn declare(group: &Group<'_>) -> String {
    let type_of = |node: &Node<'_>| match node {
        Node::Group(group) => declare(group),
        Node::Text(_) => "string".to_owned(),
        Node::Array(_, attributes) => format!("[{}]", vec!["string"; attributes.len()].join(", ")),
        Node::Function(_, Parameters { are_keys: true, .. }) => "(values: object) => string".to_owned(),
        Node::Function(_, Parameters { names, .. }) => {
            let list: Vec<_> = names.iter().map(|name| format!("${name}: unknown")).collect();
            format!("({}) => string", list.join(", "))
        }
    };
    let entries: Vec<_> = group.iter().map(|(key, node)| format!("{key}: {};", type_of(node))).collect();
    format!("{{\n{}\n}}", entries.join("\n"))
}
