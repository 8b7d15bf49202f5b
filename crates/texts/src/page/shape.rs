//! What the page finds at each path: a string, a function, an array or a group.

use std::collections::BTreeSet;

use fluent_syntax::ast::{Expression, InlineExpression, Message, Pattern, PatternElement};

/// Nodes by their keys, in the catalogue's order, in which the page lists the rows of a table.
pub(super) type Group<'a> = Vec<(&'a str, Node<'a>)>;

/// All but a group have the id of their text.
#[derive(Debug)]
pub(super) enum Node<'a> {
    Group(Group<'a>),
    Text(&'a str),
    /// With the names of the attributes.
    Array(&'a str, Vec<&'a str>),
    Function(&'a str, Parameters<'a>),
}

#[derive(Debug)]
pub(super) struct Parameters<'a> {
    pub(super) names: Vec<&'a str>,
    /// Whether they come as the keys of one object.
    pub(super) are_keys: bool,
}

pub(super) fn of(messages: &[Message<String>]) -> Result<Group<'_>, String> {
    let mut root = Group::new();
    for message in messages {
        let id = &message.id.name;
        node_of(message)
            .and_then(|node| insert(&mut root, id, node))
            .map_err(|error| format!("{id}: {error}"))?;
    }
    Ok(root)
}

fn insert<'a>(group: &mut Group<'a>, path: &'a str, node: Node<'a>) -> Result<(), &'static str> {
    let (key, rest) = path.split_once('-').map_or((path, None), |(key, rest)| (key, Some(rest)));
    if !key.starts_with(|first: char| first.is_ascii_alphabetic()) {
        return Err("each part of an id must begin with a letter");
    }
    match (group.iter_mut().find(|(known, _)| *known == key), rest) {
        (Some((_, Node::Group(inner))), Some(rest)) => return insert(inner, rest, node),
        (Some(_), _) => return Err("another id is the same, or one is the beginning of the other"),
        (None, Some(rest)) => {
            let mut inner = Group::new();
            insert(&mut inner, rest, node)?;
            group.push((key, Node::Group(inner)));
        }
        (None, None) => group.push((key, node)),
    }
    Ok(())
}

fn node_of(message: &Message<String>) -> Result<Node<'_>, &'static str> {
    let id = &message.id.name;
    let Some(value) = &message.value else {
        return Ok(Node::Array(id, message.attributes.iter().map(|it| it.id.name.as_str()).collect()));
    };
    if !message.attributes.is_empty() {
        return Err("it has both a text and attributes");
    }
    let used: Vec<_> = variables(value).into_iter().collect();
    let parameters = match (signature(message), used.len()) {
        (Some(parameters), _) => parameters,
        (None, 0) => return Ok(Node::Text(id)),
        (None, 1) => Parameters { names: used, are_keys: false },
        (None, _) => {
            return Err(
                "it has several variables, so end its comment with their order, as in `# ($from, $user)`",
            );
        }
    };
    let is_name =
        |name: &&str| !name.is_empty() && name.bytes().all(|it| it.is_ascii_alphanumeric() || it == b'_');
    if !parameters.names.iter().all(is_name) {
        return Err("the name of a variable can have only letters, digits and `_`");
    }
    Ok(Node::Function(id, parameters))
}

fn signature(message: &Message<String>) -> Option<Parameters<'_>> {
    let list = message.comment.as_ref()?.content.last()?.trim().strip_prefix('(')?.strip_suffix(')')?;
    let keys = list.strip_prefix('{').and_then(|it| it.strip_suffix('}'));
    let names = keys.unwrap_or(list).split(',').map(str::trim).filter(|name| !name.is_empty());
    Some(Parameters {
        names: names.map(|name| name.strip_prefix('$')).collect::<Option<_>>()?,
        are_keys: keys.is_some(),
    })
}

/// The variables that a text shows or depends on.
pub fn variables(pattern: &Pattern<String>) -> BTreeSet<&str> {
    let expressions = pattern.elements.iter().filter_map(|element| match element {
        PatternElement::Placeable { expression } => Some(expression),
        PatternElement::TextElement { .. } => None,
    });
    expressions.flat_map(in_expression).collect()
}

fn in_expression(expression: &Expression<String>) -> BTreeSet<&str> {
    match expression {
        Expression::Inline(inline) => in_inline(inline),
        Expression::Select { selector, variants } => {
            variants.iter().flat_map(|it| variables(&it.value)).chain(in_inline(selector)).collect()
        }
    }
}

fn in_inline(inline: &InlineExpression<String>) -> BTreeSet<&str> {
    match inline {
        InlineExpression::VariableReference { id } => BTreeSet::from([id.name.as_str()]),
        InlineExpression::FunctionReference { arguments, .. } => {
            arguments.positional.iter().flat_map(in_inline).collect()
        }
        InlineExpression::Placeable { expression } => in_expression(expression),
        InlineExpression::StringLiteral { .. }
        | InlineExpression::NumberLiteral { .. }
        | InlineExpression::MessageReference { .. }
        | InlineExpression::TermReference { .. } => BTreeSet::new(),
    }
}
