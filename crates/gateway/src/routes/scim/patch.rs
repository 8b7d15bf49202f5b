//! The operations in the body of a PATCH.

use serde_json::Value;

use super::error::Error;
use super::{items, member};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Op {
    Add,
    Replace,
    Remove,
}

/// One operation. Its path is empty for the whole resource.
pub(super) struct Step<'a> {
    pub(super) op: Op,
    pub(super) path: &'a str,
    pub(super) value: &'a Value,
}

pub(super) fn steps(body: &Value) -> impl Iterator<Item = Result<Step<'_>, Error>> {
    let operations = items(member(body, "Operations"));
    let lack = operations.is_empty().then(|| Err(Error::value("Operations")));
    lack.into_iter().chain(operations.iter().map(step))
}

fn step(operation: &Value) -> Result<Step<'_>, Error> {
    let path = member(operation, "path").as_str().unwrap_or_default();
    // Entra begins these words with a capital.
    let op = match member(operation, "op").as_str().unwrap_or_default().to_ascii_lowercase().as_str() {
        "add" => Op::Add,
        "replace" => Op::Replace,
        "remove" if path.is_empty() => {
            return Err(Error::bad("noTarget", "`remove` needs a `path`.", "`remove` pede um `path`."));
        }
        "remove" => Op::Remove,
        _ => {
            let english = "`op` must be add, replace or remove.";
            return Err(Error::bad("invalidSyntax", english, "`op` deve ser add, replace ou remove."));
        }
    };
    Ok(Step { op, path, value: member(operation, "value") })
}
