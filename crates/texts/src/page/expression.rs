//! Turns one text into an expression of JavaScript. It calls the formats of `page/logic/text-formats.js` in the web app.

use fluent_syntax::ast::{Expression, InlineExpression, Pattern, PatternElement, Variant, VariantKey};
use fluent_syntax::unicode::unescape_unicode_to_string;

use super::Texts;

/// The functions that a text can call.
const FUNCTIONS: [&str; 3] = ["IF", "LIST", "SIZE"];

pub(super) struct Compiler<'a> {
    texts: &'a Texts<'a>,
    /// The variables that the page gives.
    parameters: &'a [&'a str],
    /// The texts that wait for one that they refer to.
    referrers: Vec<String>,
}

impl<'a> Compiler<'a> {
    pub(super) const fn new(texts: &'a Texts<'a>, parameters: &'a [&'a str]) -> Self {
        Self { texts, parameters, referrers: Vec::new() }
    }

    pub(super) fn text(&mut self, id: &str, attribute: Option<&str>) -> Result<String, String> {
        let name = attribute.map_or_else(|| id.to_owned(), |attribute| format!("{id}.{attribute}"));
        if self.referrers.contains(&name) {
            return Err(format!("{name} refers to itself"));
        }
        let (pattern, formats) =
            self.texts.find(id, attribute).ok_or_else(|| format!("{name} does not exist"))?;
        self.referrers.push(name.clone());
        let code = self.pattern(pattern, formats).map_err(|error| format!("{name}: {error}"));
        self.referrers.pop();
        code
    }

    fn pattern(&mut self, pattern: &Pattern<String>, formats: &str) -> Result<String, String> {
        let parts = pattern.elements.iter().map(|element| match element {
            PatternElement::TextElement { value } => Ok(quote(value)),
            PatternElement::Placeable { expression } => self.placeable(expression, formats),
        });
        Ok(parts.collect::<Result<Vec<_>, _>>()?.join("+"))
    }

    /// Its result is a string.
    fn placeable(&mut self, expression: &Expression<String>, formats: &str) -> Result<String, String> {
        match expression {
            Expression::Select { selector, variants } => self.select(selector, variants, formats),
            Expression::Inline(
                inline
                @ (InlineExpression::VariableReference { .. } | InlineExpression::NumberLiteral { .. }),
            ) => Ok(format!("{formats}.show({})", self.value(inline, formats)?)),
            Expression::Inline(inline) => self.value(inline, formats),
        }
    }

    fn select(
        &mut self,
        selector: &InlineExpression<String>,
        variants: &[Variant<String>],
        formats: &str,
    ) -> Result<String, String> {
        let selector = self.value(selector, formats)?;
        let (mut choices, mut default) = (Vec::new(), String::new());
        for (position, variant) in variants.iter().enumerate() {
            let text = self.pattern(&variant.value, formats)?;
            let key = match &variant.key {
                VariantKey::Identifier { name } => quote(name),
                VariantKey::NumberLiteral { value } => number(value)?,
            };
            // A default that is not the last variant still comes before the later ones.
            if !variant.default || position + 1 < variants.len() {
                choices.push(format!("{formats}.fits({selector},{key})?{text}:"));
            }
            if variant.default {
                default = text;
            }
        }
        Ok(format!("({}{default})", choices.concat()))
    }

    fn value(&mut self, inline: &InlineExpression<String>, formats: &str) -> Result<String, String> {
        match inline {
            InlineExpression::StringLiteral { value } => Ok(quote(&unescape_unicode_to_string(value))),
            InlineExpression::NumberLiteral { value } => number(value),
            InlineExpression::VariableReference { id } if self.parameters.contains(&id.name.as_str()) => {
                Ok(format!("${}", id.name))
            }
            InlineExpression::VariableReference { id } => {
                Err(format!("the English text has no ${}", id.name))
            }
            InlineExpression::FunctionReference { id, arguments }
                if FUNCTIONS.contains(&id.name.as_str()) =>
            {
                let values = arguments.positional.iter().map(|it| self.value(it, formats));
                let values = values.collect::<Result<Vec<_>, _>>()?.join(",");
                let options = arguments
                    .named
                    .iter()
                    .map(|it| Ok(format!("{}:{}", quote(&it.name.name), self.value(&it.value, formats)?)));
                let options = options.collect::<Result<Vec<_>, String>>()?.join(",");
                Ok(format!("{formats}.{}([{values}],{{{options}}})", id.name))
            }
            InlineExpression::FunctionReference { id, .. } => {
                Err(format!("there is no function {}, only {}", id.name, FUNCTIONS.join(", ")))
            }
            InlineExpression::MessageReference { id, attribute } => {
                self.text(&id.name, attribute.as_ref().map(|it| it.name.as_str()))
            }
            InlineExpression::TermReference { id, .. } => {
                Err(format!("terms such as -{} are not supported, so write the words out", id.name))
            }
            InlineExpression::Placeable { expression } => self.placeable(expression, formats),
        }
    }
}

fn quote(text: &str) -> String {
    serde_json::Value::from(text).to_string()
}

/// Fluent allows leading zeros, which JavaScript takes for octal numbers.
fn number(digits: &str) -> Result<String, String> {
    digits.parse::<f64>().map(|it| it.to_string()).map_err(|error| format!("{digits}: {error}"))
}
